#!/bin/sh
# Runs Maven: the one on the PATH when it is new enough, else one that is downloaded once and checked.
#   MVNW_REPOURL  a Maven repository to take it from instead of Maven Central (behind a firewall)
#   MVNW_FORCE    any value: do not use the Maven on the PATH
set -eu
version=3.9.12
sha512=0ef0d074761a55e7b982fd7f2cd6ea2da028289c73156ebd488c0513efbff8a64ac5bc0c11c3b8bbced930ce15238ecef344b0e065ae54f7cdca8c86cf39e736
here=$(cd "$(dirname "$0")" && pwd)

new_enough() { # at least 3.8.7
  mvn --version 2>/dev/null | awk '
    /Apache Maven [0-9]/ { split($3, v, "."); ok = v[1] > 3 || v[1] == 3 && (v[2] > 8 || v[2] == 8 && v[3] + 0 >= 7) }
    END { exit !ok }'
}

if [ -z "${MVNW_FORCE:-}" ] && command -v mvn >/dev/null 2>&1 && new_enough; then
  exec mvn "$@"
fi

dists=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/dists
home=$dists/apache-maven-$version
if [ ! -x "$home/bin/mvn" ]; then
  repository=${MVNW_REPOURL:-https://repo.maven.apache.org/maven2}
  url=${repository%/}/org/apache/maven/apache-maven/$version/apache-maven-$version-bin.zip
  # The java on the PATH may only forward to a JDK, and have no jar beside it.
  jdk=${JAVA_HOME:-$(java -XshowSettings:properties -version 2>&1 | sed -n 's/^ *java[.]home = //p')}
  java=$jdk/bin/java
  jar=$jdk/bin/jar
  if [ -z "$jdk" ] || [ ! -x "$jar" ]; then
    echo "mvnw: there is no JDK in ${jdk:-the PATH}. Set JAVA_HOME to the folder of a JDK 17 or newer." >&2
    exit 1
  fi
  work=$dists/.$version.$$
  mkdir -p "$work"
  trap 'rm -rf "$work"' EXIT
  echo "Downloading Maven $version" >&2
  if ! "$java" "$here/.mvn/wrapper/Download.java" "$url" "$work/maven.zip" "$sha512" >&2; then
    echo "mvnw: Maven $version could not be downloaded from $url." >&2
    echo "Install Maven 3.8.7 or newer, or set MVNW_REPOURL to a Maven repository that you can reach." >&2
    exit 1
  fi
  (cd "$work" && "$jar" xf maven.zip)
  chmod +x "$work/apache-maven-$version/bin/mvn"
  mv "$work/apache-maven-$version" "$home" 2>/dev/null || [ -x "$home/bin/mvn" ]
fi
"$home/bin/mvn" "$@"
