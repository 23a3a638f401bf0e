#!/usr/bin/env bash
# shellcheck source=bin/script.sh
. "$(dirname "${BASH_SOURCE[0]}")/script.sh"
# shellcheck source=bin/worker.sh
. "$MOLDAU_HOME/bin/worker.sh"
launch_worker connect-standalone connectStandalone "$@"
