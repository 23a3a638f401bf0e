# Sourced by .ci/benchmarks: turns the report of a benchmark into a page of the manual.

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

# A step that lacked its peer has no report, and leaves the page as it is.
write_page() { # NAME TITLE
  [ -s "$RESULT/performance.md" ] || return 0
  mkdir -p $PAGES
  {
    echo "# $2"
    echo
    echo "\`.ci/benchmarks $1\` writes this page. [Benchmarks](../benchmarks.md) explains what it measures."
    tail -n +2 "$RESULT/performance.md"
  } > "$PAGES/$1.md"
}

# Declares a step whose command leaves `performance.md` in RESULT.
benchmark() { step "$1" "$2" "$4 && write_page $1 ${3@Q}"; } # NAME MINUTES TITLE COMMAND
