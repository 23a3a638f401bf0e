# Sourced by .ci/release-benchmarks.sh: turns the report of a benchmark into a page of the manual.

PAGES=docs/reference/benchmarks

processor() { grep -m 1 'model name' /proc/cpuinfo | sed 's/.*: //'; }

# Runs a benchmark that writes no report, and makes one of the lines that match. It fails if none does.
printed() { # PATTERN COMMAND [FILE_THAT_TAKES_ITS_OUTPUT]
  local figures
  (eval "$2") 2>&1 | tee "$RESULT/printed" && figures=$(grep -E "$1" "${3:-$RESULT/printed}") || return
  cat > "$RESULT/performance.md" << END
# Performance

$(./moldau --version) on $(nproc) cores of $(processor) printed this for \`$2\`:

\`\`\`text
$figures
\`\`\`
END
}

has_report() { [ -z "$PLAN" ] && [ -s "$RESULT/performance.md" ]; }

# Another machine does not have the report, and so must measure again.
not_written() { # NAME
  failures=$((failures + 1))
  unlist "$1"
}

# Runs a step that leaves `performance.md` in RESULT. A result that was kept writes its page too, since it may come
# from another clone. A step that lacked its peer has no report, and leaves the page as it is.
# The machine is no input, because each page names its own, and a peer is measured in the same run.
benchmark() { # NAME TITLE COMMAND INPUT...
  step "$1" "${@:3}" || return 0
  has_report || return 0
  mkdir -p $PAGES
  {
    echo "# $2"
    echo
    echo "\`.ci/release $1\` writes this page. [Benchmarks](../benchmarks.md) explains what it measures."
    tail -n +2 "$RESULT/performance.md"
  } > "$PAGES/$1.md" || not_written "$1"
}
