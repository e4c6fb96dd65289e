#!/bin/sh
# Runs Maven: the one on the PATH when it is new enough, else one that is downloaded once and checked.
#   MVNW_REPOURL  a Maven repository to take it from instead of Maven Central (behind a firewall)
#   MVNW_FORCE    any value: do not use the Maven on the PATH
set -eu
version=3.10.3
sha512=008350813d96c3c8acfb9aab794f4ee6604d6834a48b313201a4dbd37836b65b1a116dd1f70a6352155fd9cde0296574beb00ee74e9d3484ecd233932d298fe9
here=$(cd "$(dirname "$0")" && pwd)

new_enough() { # at least 3.10
  mvn --version 2>/dev/null | awk '
    /Apache Maven [0-9]/ { split($3, v, "."); ok = v[1] > 3 || v[1] == 3 && v[2] >= 10 }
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
    echo "mvnw: there is no JDK in ${jdk:-the PATH}. Set JAVA_HOME to the folder of a JDK." >&2
    exit 1
  fi
  work=$dists/.$version.$$
  mkdir -p "$work"
  trap 'rm -rf "$work"' EXIT
  echo "Downloading Maven $version" >&2
  if ! "$java" "$here/.mvn/wrapper/Download.java" "$url" "$work/maven.zip" "$sha512" >&2; then
    echo "mvnw: Maven $version could not be downloaded from $url." >&2
    echo "Install Maven 3.10 or newer, or set MVNW_REPOURL to a Maven repository that you can reach." >&2
    exit 1
  fi
  (cd "$work" && "$jar" xf maven.zip)
  chmod +x "$work/apache-maven-$version/bin/mvn"
  mv "$work/apache-maven-$version" "$home" 2>/dev/null || [ -x "$home/bin/mvn" ]
fi
"$home/bin/mvn" "$@"
