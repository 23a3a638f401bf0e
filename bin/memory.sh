# Sourced by launch.sh: the JVM options for memory and the garbage collector. The user's options always win. What
# they leave open follows the machine, or the limits of its container.

# Options that start Apache Kafka on Java 17 or 21, and that would keep Java 25 from starting. DisableExplicitGC is
# among them because the JVM frees direct buffers by asking for a collection.
drop_obsolete_options() { # VARIABLE
  local each kept=() dropped=
  for each in ${!1:-}; do
    case $each in
      -XX:*BiasedLocking* | -XX:*RAMFraction=* | -XX:G1ConcRefinement[GYRS]* | -XX:G1ConcRefinementThresholdStep=* \
        | -XX:G1ConcRS* | -XX:G1RSetRegionEntries=* | -XX:G1RSetSparseRegionEntries=* | -XX:?G1UseAdaptiveConcRefinement \
        | -XX:?UseHugeTLBFS | -XX:?UseSHM | -XX:?UseContainerCpuShares | -XX:?PreferContainerQuotaForCPUCount \
        | -XX:+DisableExplicitGC | -Djava.security.manager | -Djava.security.manager=allow) dropped+=" $each" ;;
      *) kept+=("$each") ;;
    esac
  done
  [ -n "$dropped" ] || return 0
  [ "${MOLDAU_ROLE:-}" != server ] || say "moldau: ignoring$dropped in $1: not supported by Moldau on Java 25"
  printf -v "$1" '%s' "${kept[*]:-}"
}

# Sets GIVEN_MB to the size behind the last of the user's options that begins with one of the prefixes, or to 0.
given_size() { # PREFIX...
  local each prefix size
  GIVEN_MB=0
  for each in $GIVEN; do
    for prefix in "$@"; do
      [[ $each =~ ^$prefix([0-9]+)([kKmMgGtT]?)$ ]] || continue
      size=$((10#${BASH_REMATCH[1]}))
      case ${BASH_REMATCH[2]} in
        [tT]) GIVEN_MB=$((size << 20)) ;;
        [gG]) GIVEN_MB=$((size << 10)) ;;
        [mM]) GIVEN_MB=$size ;;
        [kK]) GIVEN_MB=$((size >> 10)) ;;
        *) GIVEN_MB=$((size >> 20)) ;;
      esac
    done
  done
}

# Sets MEMORY_MB and CORES to those of the machine, or to the lowest limit of this process's cgroup and its parents.
find_limits() {
  local root=${MOLDAU_SYSTEM_ROOT:-} name value period controllers directory file
  MEMORY_MB=2048
  CORES=$(nproc 2> /dev/null || getconf _NPROCESSORS_ONLN 2> /dev/null || echo 1)
  if [ -r "$root/proc/meminfo" ]; then
    read -r name value _ < "$root/proc/meminfo"
    [ "$name" != MemTotal: ] || MEMORY_MB=$((value >> 10))
  elif value=$(sysctl -n hw.memsize 2> /dev/null); then
    MEMORY_MB=$((value >> 20))
  fi
  [ ! -r "$root/proc/self/cgroup" ] || while IFS=: read -r _ controllers name; do
    case ,$controllers, in ,, | *,memory,* | *,cpu,*) ;; *) continue ;; esac
    name=${name%/}
    while :; do
      directory=$root/sys/fs/cgroup/$controllers$name
      for file in "$directory"/memory.max "$directory"/memory.limit_in_bytes; do
        [ -r "$file" ] && read -r value < "$file" && [[ $value =~ ^[0-9]{1,18}$ ]] || continue
        ((value >> 20 >= MEMORY_MB)) || MEMORY_MB=$((value >> 20))
      done
      value='' period=''
      if [ -r "$directory/cpu.max" ]; then
        read -r value period < "$directory/cpu.max" || true
      elif [ -r "$directory/cpu.cfs_quota_us" ]; then
        { read -r value < "$directory/cpu.cfs_quota_us" && read -r period < "$directory/cpu.cfs_period_us"; } || true
      fi
      if [[ $value =~ ^[0-9]+$ && $period =~ ^[1-9] ]] && ((value < CORES * period)); then
        CORES=$(((value + period - 1) / period))
      fi
      [[ $name == */* ]] || break
      name=${name%/*}
    done
  done < "$root/proc/self/cgroup"
  given_size -XX:MaxRAM=
  ((GIVEN_MB == 0)) || MEMORY_MB=$GIVEN_MB
  [[ ! $GIVEN =~ -XX:ActiveProcessorCount=([0-9]+) ]] || CORES=${BASH_REMATCH[1]}
}

between() { # VARIABLE VALUE MIN MAX
  printf -v "$1" %d $(($2 < $3 ? $3 : $2 > $4 ? $4 : $2))
}

# For a process that runs for long: its memory starts small and grows with the load, so it is small on any machine while
# it is idle. After a burst it asks for a collection (SpareHeap), which shrinks the heap again.
elastic_options() { # HEAP_MB
  [[ $GIVEN =~ -Xms|-XX:(Initial|Min)HeapSize|-XX:InitialRAMPercentage|-Xmn|-XX:NewSize ]] || (($1 < 32)) || args+=(-Xms32m)
  # The serial collector lets garbage fill its old generation up to the largest heap. With survivor spaces of the usual
  # size, one response of a fetch would not fit them, and each would end there.
  [[ $GIVEN == *SurvivorRatio* ]] || COLLECTOR+=(-XX:SurvivorRatio=3)
  # The serial collector would need four such collections, and G1 would stop the process for one.
  [[ $GIVEN == *ShrinkHeapInSteps* ]] || args+=(-XX:-ShrinkHeapInSteps)
  [[ $GIVEN == *ExplicitGCInvokesConcurrent* ]] || args+=(-XX:+ExplicitGCInvokesConcurrent)
  # glibc keeps what the compiler has freed, some 8 MB, until it is asked for it. Elsewhere this does nothing.
  [[ $GIVEN == *TrimNativeHeapInterval* ]] || args+=(-XX:TrimNativeHeapInterval=10000 -Xlog:trimnative=off)
}

# Records live in direct buffers and in the page cache. So a large machine gives the heap a quarter of its memory and
# the buffers an eighth, and a small one divides what the JVM's code, classes and threads leave.
node_options() {
  local heap direct least spare
  find_limits
  spare=$((MEMORY_MB - 112))
  if ((MEMORY_MB < 2048)); then between heap $((spare * 55 / 100)) 48 1024; else between heap $((MEMORY_MB / 4)) 1024 8192; fi
  given_size -Xms -XX:InitialHeapSize=
  ((GIVEN_MB <= heap)) || heap=$GIVEN_MB
  given_size -Xmx -XX:MaxHeapSize=
  if ((GIVEN_MB > 0)); then
    heap=$GIVEN_MB
  elif [[ $GIVEN =~ -XX:MaxRAMPercentage=([0-9]+) ]]; then
    heap=$((MEMORY_MB * 10#${BASH_REMATCH[1]} / 100))
  else
    args+=("-Xmx${heap}m")
  fi
  elastic_options "$heap"
  between direct $((MEMORY_MB / 8)) 512 4096
  between least $((MEMORY_MB / 16)) 32 "$direct"
  between direct $(((spare - heap) * 2 / 3)) "$least" "$direct"
  [[ $GIVEN == *-XX:MaxDirectMemorySize=* ]] || args+=("-XX:MaxDirectMemorySize=${direct}m")
  # The JDK would keep a direct copy of the largest heap buffer that each thread has ever written.
  args+=(-Djdk.nio.maxCachedBufferSize=262144)
  ((MEMORY_MB >= 1024)) || small_node_options
  # glibc allows eight pools per core, and trimming leaves the free end of a thread's pool. Worker threads come and go,
  # so a node would slowly fill one pool after another.
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-$CORES}
  # The serial collector is the smallest and cheapest, but its pauses grow with the heap, and it uses one core.
  if [[ $GIVEN =~ -XX:[+-]?G1 ]] || ((CORES > 2 && heap > 512)); then COLLECTOR=(-XX:+UseG1GC -XX:MaxGCPauseMillis=20); fi
}

# The JVM and glibc size their own memory by the cores alone. With 64 cores, 18 compiler threads take 70 MB at once,
# and each thread keeps what it has freed in a pool of its own. A small container has no room for that.
small_node_options() {
  [[ $GIVEN == *-XX:CICompilerCount* ]] || args+=(-XX:CICompilerCount=2)
  # A method that would take the optimizing compiler more memory than this keeps the code of the quick compiler.
  ((MEMORY_MB >= 512)) || args+=(-XX:CompileCommand=quiet '-XX:CompileCommand=MemLimit,*.*,24m')
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2}
}

# Adds the JVM's options to `args`, and sets GIVEN to all that the user has set, in whichever variable.
jvm_options() { # [HEAP [elastic]]: of a process that is no node, unless the user sets it
  local name passed=
  # An option may hold a `*`, as -Xlog:gc* does, which must not match the names of files.
  set -f
  GIVEN='' COLLECTOR=(-XX:+UseSerialGC)
  # The JVM reads the last three by itself.
  for name in KAFKA_HEAP_OPTS KAFKA_JVM_PERFORMANCE_OPTS KAFKA_GC_LOG_OPTS KAFKA_OPTS \
      JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS; do
    [ -n "${!name:-}" ] || continue
    [ "$name" != KAFKA_GC_LOG_OPTS ] || [ "${MOLDAU_ROLE:-}" = server ] || continue
    drop_obsolete_options "$name"
    GIVEN+=" ${!name}"
    [[ $name != KAFKA_* ]] || passed+=" ${!name}"
  done
  if [ "${MOLDAU_ROLE:-}" = server ]; then
    node_options
  elif [[ ! $GIVEN =~ -Xm[xsn]|HeapSize=|RAMPercentage= ]]; then
    args+=("-Xmx${1:-256m}")
    [ "${2:-}" != elastic ] || elastic_options "${1%m}"
  fi
  # The JVM refuses two collectors. A file of options may name one too.
  [[ $GIVEN =~ -XX:\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC|-XX:(VMOptionsFile|Flags)=|\ @ ]] \
    || args+=("${COLLECTOR[@]}")
  # shellcheck disable=SC2206
  args+=($passed)
  set +f
}

# As jvm_options, for `moldau sql` and `moldau table`, whose --memory is for the whole process. The heap gets a quarter
# of it, and the command divides the rest. It refuses a value below 384, for which the heap is the default one.
sql_options() { # ARGS...
  local each before='' memory=1024 heap
  for each in "$@"; do
    [ "$each" != -- ] || break
    [ "$before" != --memory ] || each=--memory=$each
    [[ ! $each =~ ^--memory=([0-9]{1,9})$ ]] || memory=$((10#${BASH_REMATCH[1]}))
    before=$each
  done
  ((memory >= 384)) || memory=1024
  between heap $((memory / 4)) 64 2048
  jvm_options "${heap}m"
  # A writer keeps little, but in time it would fill a heap that starts large with garbage.
  [ "$1" != table ] || [[ $GIVEN =~ -Xm[xsn]|HeapSize=|RAMPercentage=|NewSize= ]] || args+=(-Xms32m)
  # Compiler threads and glibc's pools would grow with the number of cores.
  [[ $GIVEN == *-XX:CICompilerCount* ]] || args+=(-XX:CICompilerCount=2)
  export MALLOC_ARENA_MAX=${MALLOC_ARENA_MAX:-2}
}
