#!/usr/bin/env bash
# shellcheck source=bin/script.sh
. "$(dirname "${BASH_SOURCE[0]}")/script.sh"
launch connect-plugin-path "$@"
