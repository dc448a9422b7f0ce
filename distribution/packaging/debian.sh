#!/bin/sh
# Usage: debian.sh VERSION PROGRAM OUTPUT gzip|zstd
#
# Builds the packages quorate, quorate-compat and quorate-pve. Consumes PROGRAM, a distribution with its runtime.
# The directories of these names hold the files that each package adds, at their installed paths.
set -eu
here=$(dirname -- "$(readlink -f -- "$0")")
version=$(echo "$1" | tr - '~') # sorts a snapshot before its release
program=$2
output=$3
compression='-Zgzip -z6'
if [ "$4" = zstd ] && dpkg-deb --help | grep -q zstd; then compression='-Zzstd -z1'; fi
main=${program%/*}/quorate
compat=${program%/*}/quorate-compat
pve=${program%/*}/quorate-pve
maintainer='Quorate developers <quorate@quorate.invalid>'

# Prints the libraries that the runtime needs. They differ between JDK vendors.
runtime_dependencies() {
    set -- "$main/usr/lib/quorate/runtime/lib"
    set -- "$1/server/libjvm.so" "$1/libjava.so" "$1/libjli.so" "$1/libnet.so" "$1/libnio.so" "$1/libzip.so"
    printf 'libc6 (>= %s)' "$(grep -aoh 'GLIBC_2[0-9.]*' "$@" | cut -d_ -f2 | sort -V | tail -n 1)"
    if grep -qF libstdc++.so.6 "$@"; then printf ', libstdc++6'; fi
    if grep -qF libz.so.1 "$@"; then printf ', zlib1g'; fi
}

# move ROOT DIRECTORY FILE...
move() {
    destination=$1/$2
    shift 2
    mkdir -p "$destination"
    mv "$@" "$destination"
}

# build ROOT ARCHITECTURE
build() {
    name=${1##*/}
    documents=$1/usr/share/doc/$name
    mkdir -p "$documents"
    cp "$here/copyright" "$documents"
    printf '%s (%s) unstable; urgency=medium\n\n  * See /usr/share/doc/quorate/NEWS.gz.\n\n -- %s  %s\n' \
        "$name" "$version" "$maintainer" "$(date -R -u -r "$here/../../CHANGELOG.md")" | gzip -9n >"$documents/changelog.gz"
    find "$1" -path "$1/usr/share/man/*" -type f -exec gzip -9n {} +
    # Completions are sourced, so they need no interpreter line.
    find "$1" -path "$1/usr/share/bash-completion/*" -type f -exec sed -i '1{/^#!/d}' {} +
    if [ "$compression" = '-Zzstd -z1' ]; then
        mkdir -p "$1/usr/share/lintian/overrides"
        printf '%s\n' '# Only a build for tests (--fast) uses zstd, which dpkg accepts but the Debian archive does not.' \
            "$name: malformed-deb-archive *.tar.zst *" >>"$1/usr/share/lintian/overrides/$name"
    fi
    chmod -R u+w,go=u-w "$1"
    (cd "$1" && find usr -type f -print0 | sort -z | xargs -0 md5sum >DEBIAN/md5sums)
    sed -i -e "s/@VERSION@/$version/g" -e "s/@ARCHITECTURE@/$2/" -e "s/@MAINTAINER@/$maintainer/" \
        -e "s/@SIZE@/$(du -sk --apparent-size "$1" | cut -f1)/" -e "s/@RUNTIME@/$runtime/" "$1/DEBIAN/control"
    # SOURCE_DATE_EPOCH would change the times of the jars, which the AOT caches record.
    env -u SOURCE_DATE_EPOCH dpkg-deb --root-owner-group $compression --build "$1" "$output/${name}_${version}_$2.deb"
}

cp -R "$here/quorate" "$main"
cp -R "$here/quorate-compat" "$compat"
cp -R "$here/quorate-pve" "$pve"

move "$compat" usr/share/man/man1 "$program"/share/man/man1/pve*
move "$compat" usr/share/bash-completion/completions "$program"/share/bash-completion/completions/pve* \
    "$program"/share/bash-completion/completions/corosync-*
mkdir -p "$compat/usr/bin"
# These names belong to Proxmox VE, so only quorate-compat, which conflicts with its packages, may install them.
for tool in qmrestore qm pct vzdump ha-manager; do
    move "$compat" usr/share/man/man1 "$program/share/man/man1/$tool"*
    move "$compat" usr/share/bash-completion/completions "$program/share/bash-completion/completions/$tool"
done
for tool in qm qmrestore pct pvesm ha-manager; do
    ln -s "../lib/quorate/bin/$tool" "$compat/usr/sbin/$tool"
done
for tool in pvecm pvenode pvesh pvesr pveum vzdump; do
    ln -s "../lib/quorate/bin/$tool" "$compat/usr/bin/$tool"
done
for tool in "$program"/bin/corosync-*; do
    ln -s "../lib/quorate/bin/${tool##*/}" "$compat/usr/sbin/${tool##*/}"
    ln -s corosync-tools.8.gz "$compat/usr/share/man/man8/${tool##*/}.8.gz"
done
ln -s corosync-tools.8.gz "$compat/usr/share/man/man8/corosync-keygen.8.gz"
for alias in corosync:quorate-ring pve-cluster:quorate pvedaemon:quorate-api pveproxy:quorate-api; do
    ln -s "${alias#*:}.service" "$compat/usr/lib/systemd/system/${alias%:*}.service"
done

move "$main" usr/share "$program/share/man" "$program/share/bash-completion"
move "$main" usr/share/doc/quorate/examples "$program"/etc/*
if [ -f "$program/share/quorate.cdx.json" ]; then
    move "$main" usr/share/doc/quorate "$program/share/quorate.cdx.json"
fi
gzip -9n <"$here/../../CHANGELOG.md" >"$main/usr/share/doc/quorate/NEWS.gz"
move "$main" usr/share/doc/quorate "$program/share/manual"
rm -r "${program:?}/etc" "$program/LICENSE" "$program/lib/truststore.sh"
cp -al "$program/." "$main/usr/lib/quorate"
mkdir -p "$main/usr/bin" "$main/etc/corosync" "$main/var/lib/vz"
ln -s ../lib/quorate/bin/quorate "$main/usr/bin/quorate"
# libexec/update-truststore fills this file with the machine's CA certificates.
ln -s /var/cache/quorate/cacerts "$main/usr/lib/quorate/runtime/lib/security/cacerts"
# The units name their processes after these links.
ln -s java "$main/usr/lib/quorate/runtime/bin/quorate"
ln -s java "$main/usr/lib/quorate/runtime/bin/pmxcfs"

runtime=$(runtime_dependencies)
build "$main" "$(dpkg --print-architecture)"
build "$compat" all
build "$pve" all
