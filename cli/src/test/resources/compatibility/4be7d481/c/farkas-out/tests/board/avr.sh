#!/bin/sh
# Runs an image under simavr, and prints its output. Written by Farkas.
#
# After a crash, simavr waits for a debugger on a network port, and no option prevents that. So it
# may open only one file, and keeps /dev/null open as its input signals. It then has no descriptor
# for a socket, and exits.
(
  exec 3<&- 2>&1
  # shellcheck disable=SC3045 # dash, bash and BusyBox all have -n
  ulimit -n 4 && exec simavr -v -i /dev/null -m atmega1284p -f 16000000 "$1"
) | {
  status=1
  while IFS= read -r line; do
    case $line in
      'O:farkas: exit 0') status=0 ;;
      *) printf '%s\n' "${line#O:}" ;;
    esac
  done
  exit $status
}
