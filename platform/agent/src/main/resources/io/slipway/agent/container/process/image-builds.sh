#!/bin/sh
# Prepares a task that builds images. Each mode ends by replacing itself with the program.
#
#   image-builds.sh enter UID FIRST COUNT PROGRAM...   as root, in the task's view: becomes the user UID, in a user
#                                                      namespace where that is 0 and the ids from FIRST on are 1 to COUNT
#   image-builds.sh private FOLDERS PROGRAM...         in that namespace, in the sandbox: gives the task its own FOLDERS
#   image-builds.sh store UID MIB PROGRAM...           as the task, once: sets up buildah's storage; in the volume at
#                                                      "cache" unless its size MIB is 0
#
# Only enter runs as root of the machine, and it touches no file of the task.
# shellcheck disable=SC2015,SC2016,SC3013 # any step may fail; $0 is for another shell; all shells of Linux have -ef

system_path=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

say() {
    printf 'slipway: %s\n' "$1" >&2
}

fail() {
    say "$1"
    exit 125
}

# The kernel takes a map in only one write, and printf may make one for each line.
at_once() { # TEXT
    printf '%s\n' "$1" | dd bs=4096 iflag=fullblock
}

enter() { # UID FIRST COUNT PROGRAM...
    as_user="setpriv --reuid=$1 --regid=$1 --clear-groups --no-new-privs"
    map="0 $1 1
1 $2 $3"
    shift 3
    # The namespace is the team's, so that the kernel's limits for each user count it there. The capability passes
    # the rules of distributions against namespaces of ordinary users, and is lost in the new namespace.
    $as_user --inh-caps=+sys_admin --ambient-caps=+sys_admin unshare --user sleep 600 >/dev/null &
    holder=$!
    while [ "/proc/$holder/ns/user" -ef /proc/self/ns/user ] && [ -e "/proc/$holder/ns/mnt" ]; do sleep 0.005; done
    { at_once "$map" >"/proc/$holder/uid_map" && at_once "$map" >"/proc/$holder/gid_map" &&
        command exec 6<"/proc/$holder/ns/user"; } 2>/dev/null
    failed=$?
    { $as_user sh -c 'kill -s KILL "$0"' "$holder"; wait "$holder"; } 2>/dev/null
    [ "$failed" = 0 ] ||
        fail "cannot create a user namespace with several ids; check the sysctl user.max_user_namespaces of this node"
    exec $as_user nsenter --user=/proc/self/fd/6 --preserve-credentials unshare --mount --propagation slave "$@"
}

private() { # FOLDERS PROGRAM...
    exec 6<&-
    for folder in $1; do
        mkdir -p ".buildah/private$folder" && chmod 1777 ".buildah/private$folder" &&
            mount -n --bind ".buildah/private$folder" "$folder" || fail "cannot give the task its own $folder"
    done
    shift
    exec "$@"
}

# Nobody else uses the storage. It is renamed first, because half of it would be a damaged one.
trim() { # UID MIB
    for other in *; do
        [ "$other" = "$1" ] || [ "$other" = lock ] || rm -rf "./$other"
    done
    # A copy of the volume may lack the attributes with which a layer hides files of the one below.
    origin=$(stat -c '%i %W' lock)
    if [ -d "$1" ]; then
        used=$(du -smx .. | cut -f1)
        if [ "$(cat lock)" != "$origin" ]; then
            say "the cache was copied from another volume, so its images are deleted"
        elif [ $((used * 5)) -gt $(($2 * 4)) ]; then
            say "the cache has $used of $2 MiB, so its images are deleted; a larger volume keeps them longer"
        else
            return 0
        fi
        mv "$1" old && rm -rf old || return
    fi
    echo "$origin" >lock
}

# Prints the driver. Overlay needs Linux 5.11, and does not work on all file systems.
driver() { # FOLDER
    trial=$(mktemp -d "$1/trial.XXXXXX") && cd "$trial" && mkdir l u w m || return
    if unshare --mount mount -n -t overlay -o userxattr,lowerdir=l,upperdir=u,workdir=w overlay m 2>/dev/null; then
        echo overlay
    else
        say "this node cannot use overlay in $1, so buildah copies every layer, which takes more time and space"
        echo vfs
    fi
    cd / && rm -rf "$trial"
}

toml() { # TEXT
    printf '"%s"' "$(printf %s "$1" | sed 's/["\\]/\\&/g')"
}

# A short name means Docker Hub, as for apps, unless the node has registries to search. Its mirrors still apply.
short_names() {
    cat /etc/containers/registries.conf /etc/containers/registries.conf.d/*.conf 2>/dev/null |
        grep -qE '^ *(unqualified-search-registries *= *\[ *[^] ]|unqualified-search-registries *= *\[ *$|\[registries\.)' &&
        return 0
    mkdir -p .config/containers/registries.conf.d &&
        echo 'unqualified-search-registries = ["docker.io"]' >.config/containers/registries.conf.d/slipway.conf
}

configure() { # UID MIB: in a subshell
    PATH=$system_path
    own=$PWD/.buildah
    short_names || return
    cd -P "$stores" || return
    if [ "$2" -gt 0 ]; then
        if flock -n -x 9; then trim "$1" "$2" || return; fi
        flock -s 9 || return
    fi
    mkdir -p "$1" "$own/run" && chmod 700 "$own/run" && chosen=$(driver "$PWD/$1") || return
    root=$(toml "$PWD/$1")
    printf '[storage]\ndriver = "%s"\ngraphroot = %s\nrootless_storage_path = %s\nrunroot = %s\n' \
        "$chosen" "$root" "$root" "$(toml "$own/run/containers")" >"$own/storage.conf" || return
    # crun refuses machines with both versions of cgroups.
    runtime=runc
    command -v runc >/dev/null || runtime=crun
    printf '[containers]\nnetns = "host"\n[engine]\nruntime = "%s"\n' "$runtime" >"$own/containers.conf"
}

store() { # UID MIB PROGRAM...
    stores=.buildah/images
    [ "$2" = 0 ] || stores=cache/.buildah
    # The task keeps the lock until it ends. What an earlier start has noted about its mounts is no longer true.
    (PATH=$system_path && rm -rf .buildah/run/containers && mkdir -p "$stores") && command exec 9>>"$stores/lock" &&
        (configure "$1" "$2") || fail "cannot set up the storage for images in $PWD/$stores"
    shift 2
    exec "$@"
}

case $1 in
    enter | private | store) "$@" ;;
    *) fail "image-builds.sh: unknown mode $1" ;;
esac
