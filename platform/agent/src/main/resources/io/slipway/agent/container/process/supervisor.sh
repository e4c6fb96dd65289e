#!/bin/sh
# Runs one task and outlives the agent that started it.
#
#   supervisor.sh supervise CONTROL PROGRAM [ARGUMENT...]
#
# Only the agent has access to the folder CONTROL. The agent writes to it, before the start:
#   settings     a shell script that sets sandbox, log_bytes, log_files, cgroups, as_user, new_session, secrets,
#                terminal
#   environment  a shell script that exports the task's variables, and may set its umask
#   view         for a confined task, a script that makes its mounts before this one runs; it uses passwd and group
#   namespace    for a confined task that builds images, a script that switches to its user in place of as_user
#   exit.new     a file with content, so that the exit code can be written when the disk is full
#   boot         with a view, the boot id as the agent sees it
#   borrower     an empty file, if the task runs on lent resources
#   abandoned    when a restarted agent finds no running task and has given up this launch
# The supervisor writes to it:
#   in           the task's stdin if terminal is set, a named pipe
#   out, err     the task's stdout and stderr, named pipes
#   process      "task-pid task-start supervisor-pid supervisor-start boot-id", before the task's program starts
#   exit         the exit code, 128 + signal when a signal ended the task
# If secrets is set, more variables come through stdin, as a shell script that ends with a line "#end". They are never
# written to disk. The files process and exit are renamed when complete. Stdout gets "started PID" or "error MESSAGE".
#
# The supervisor and the two pumps are outside the task's session and cgroup, so they survive when the task is killed.
# A pump copies one stream into the sandbox and rotates the files. The task always writes to a pipe, so no output is
# lost and no file exceeds its size, whether an agent runs or not.

export LC_ALL=C
umask 022

read_start() { # PID: sets started to its start time, which distinguishes it from a later process with the same id
    if [ -r "/proc/$1/stat" ]; then
        read -r stat <"/proc/$1/stat"
        set -- ${stat##*) }
        started=${20}
    else
        set -- $(ps -o lstart= -p "$1")
        started=$(IFS=_; printf '%s' "$*")
    fi
}

copy() { # BYTES: copies at most so many bytes from stdin to descriptor 4; fails when nothing can be written
    if [ "$1" -ge 65536 ]; then
        reads=$(($1 / 65536))
        report=$(dd bs=65536 count="$reads" conv=notrunc ${append:+"$append"} 2>&1 >&4) || return 1
    else
        reads=1
        report=$(dd bs="$1" count=1 conv=notrunc ${append:+"$append"} 2>&1 >&4) || return 1
    fi
    report=${report%% records in*} # "whole+partial", possibly after a warning
    report=${report##*
}
    [ $((${report%+*} + ${report#*+})) -lt "$reads" ] && ended=yes
    return 0
}

shift_files() { # NAME FILES: renames NAME to NAME.1 and so on, and deletes the oldest
    number=$2
    while [ "$number" -gt 1 ]; do
        [ -f "$1.$((number - 1))" ] && mv -f "$1.$((number - 1))" "$1.$number"
        number=$((number - 1))
    done
    if [ "$2" -gt 0 ]; then mv -f "$1" "$1.1"; else : >"$1"; fi
}

pump() { # NAME BYTES FILES: copies stdin to the file NAME until it ends
    trap '' HUP INT TERM
    # The dd of uutils truncates its standard output without conv=notrunc. Its older versions also write from the start
    # without oflag=append, which not every dd knows, and lose input after a block of less than 8 KiB.
    append=oflag=append
    dd conv=notrunc "$append" </dev/null >/dev/null 2>&1 || append=
    least=1
    [ "$2" -lt 65536 ] || least=8192
    ended=
    while [ -z "$ended" ]; do
        room=$2
        [ -f "$1" ] && room=$(($2 - $(wc -c <"$1")))
        if [ "$room" -lt "$least" ]; then
            shift_files "$1" "$3"
        elif ! copy "$room" 4>>"$1"; then
            # The disk is full or the file cannot be opened. This must not block the task: drop some output and retry.
            copy 65535 4>/dev/null
        fi
    done
}

yield_to_owners() { # as far as the system can; the cgroup may lack the controller for processors
    printf 1000 >"/proc/$$/oom_score_adj"
    for procs in $cgroups; do
        [ -e "${procs%/*}/cpu.weight" ] || [ -e "${procs%/*}/cpu.shares" ] && return
    done
    chrt --idle --pid 0 "$$" || renice -n 19 -p "$$"
    # Sessions may be weighed against each other first. Without root the kernel takes one change in 0.1 s.
    [ -n "$new_session" ] && [ -e "/proc/$$/autogroup" ] || return
    for attempt in 1 2 3 4 5 6 7 8 9 10; do
        printf 19 >"/proc/$$/autogroup" && return
        sleep 0.1
    done
}

join_cgroups() {
    [ ! -e "$control/borrower" ] || yield_to_owners </dev/null >/dev/null 2>&1
    for procs in $cgroups; do
        printf '%s\n' "$$" >"$procs" || return 1
    done
}

become() { # PROGRAM...: replaces this process by the program, with the task's user and environment
    [ ! -e "$control/namespace" ] || exec sh "$control/namespace" sh "$0" finish "$secrets" "$@" 4<"$control/environment"
    if [ -n "$as_user$secrets" ]; then
        # The environment is read after switching users: a variable such as LD_PRELOAD must not affect root.
        exec $as_user sh "$0" finish "$secrets" "$@" 4<"$control/environment"
    fi
    unset PWD OLDPWD SHLVL LC_ALL
    . "$control/environment"
    exec "$@"
}

read_secrets() { # SECRETS: a number says how many bytes of stdin they are; the rest is for the program
    case $1 in
        bytes=*) dd bs=1 count="${1#bytes=}" 2>/dev/null ;;
        *) cat <&5 ;;
    esac
}

finish() { # SECRETS PROGRAM...: the rest of become, after switching users
    environment=$(cat <&4)
    if [ -n "$1" ]; then
        environment=$environment'
'$(read_secrets "$1")
        if [ "${environment##*
}" != '#end' ]; then
            printf 'slipway: the agent exited before it had sent the secrets\n' >&2
            exit 125
        fi
    fi
    shift
    exec 4<&- 5<&-
    unset PWD OLDPWD SHLVL LC_ALL
    eval "$environment"
    exec "$@"
}

keep_secrets() { # moves stdin, which has them, to descriptor 5; only the task's own process reads it
    if [ -n "$secrets" ]; then exec 5<&0 </dev/null; fi
}

fail() {
    (printf 'error %s\n' "$1" >&3) 2>/dev/null
    exit 125
}

start() { # PROGRAM...: runs in the task's session
    [ -e "$control/borrower" ] || join_cgroups 2>/dev/null || fail "cannot enter the cgroup $procs"
    cd "$sandbox" || fail "cannot enter the sandbox $sandbox"
    read_start "$PPID"
    supervisor="$PPID $started"
    read_start "$$"
    boot=-
    [ -r /proc/sys/kernel/random/boot_id ] && read -r boot </proc/sys/kernel/random/boot_id
    [ -r "$control/boot" ] && read -r boot <"$control/boot"
    printf '%s\n' "$$ $started $supervisor $boot" >"$control/process.new" &&
        mv -f "$control/process.new" "$control/process" || fail "cannot write $control/process"
    [ -e "$control/abandoned" ] && exit 125
    (printf 'started %s\n' "$$" >&3) 2>/dev/null
    exec 3>&-
    # A borrower joins last: on a busy machine it would not get the time to report its start.
    [ ! -e "$control/borrower" ] || join_cgroups || exit 125
    become "$@"
}

supervise() { # PROGRAM...
    trap : HUP INT TERM
    exec 3>&1 >/dev/null
    keep_secrets
    cd "$sandbox" || fail "cannot enter the sandbox $sandbox"
    mkfifo -m 622 "$control/out" "$control/err" || fail "cannot create pipes in $control"
    $as_user sh "$0" pump stdout "$log_bytes" "$log_files" <"$control/out" 2>/dev/null 3>&- 5<&- &
    $as_user sh "$0" pump stderr "$log_bytes" "$log_files" <"$control/err" 2>/dev/null 3>&- 5<&- &
    input=/dev/null
    if [ -n "$terminal" ]; then
        input=$control/in
        mkfifo -m 600 "$input" || fail "cannot create pipes in $control"
    fi
    [ -n "$new_session" ] || set -m
    # The pipe is open for writing too, so that it does not end when a client has gone.
    $new_session sh "$0" start "$control" "$@" 0<>"$input" >"$control/out" 2>"$control/err"
    code=$?
    exec 3>&-
    printf '%s\n' "$code" 1<>"$control/exit.new"
    mv -f "$control/exit.new" "$control/exit"
    wait
    exit "$code"
}

mode=$1
shift
case $mode in
    pump) pump "$@" ;;
    finish) finish "$@" ;;
    supervise | start | check | exec | enter)
        control=$1
        shift
        . "$control/settings"
        case $mode in
            check)
                keep_secrets
                join_cgroups && cd "$sandbox" && become "$@"
                exit 125
                ;;
            exec) # BYTES PROGRAM...: as check, but the program reads stdin after so many bytes of secrets
                if [ "$1" -gt 0 ]; then secrets=bytes=$1; else secrets=; fi
                shift
                join_cgroups && cd "$sandbox" && become "$@"
                exit 125
                ;;
            enter) # PROGRAM...: only the task's limits and sandbox, neither its user nor its variables
                unset LC_ALL
                join_cgroups && cd "$sandbox" && exec "$@"
                exit 125
                ;;
            *) "$mode" "$@" ;;
        esac
        ;;
    *)
        printf 'supervisor.sh: unknown mode %s\n' "$mode" >&2
        exit 64
        ;;
esac
