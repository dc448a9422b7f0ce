# shellcheck shell=sh disable=SC2154 # the caller sets distribution and java
# Sourced by bin/quorate in the tar archive, whose Java runtime has no CA certificates.

# Converts the machine's CA certificates into a trust store, and opens it as descriptor 9. The file is deleted at once, so that
# nothing is left behind and no permanent directory must be writable. Fails if Java has its own trust store, or after a warning.
open_truststore() {
    [ ! -e "${java%/bin/*}/lib/security/cacerts" ] || return 1
    for bundle in /etc/ssl/ca-bundle.pem /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/certs/ca-certificates.crt; do
        [ ! -e "$bundle" ] || break
    done
    bundle=${SSL_CERT_FILE:-$bundle}
    if [ ! -e "$bundle" ]; then
        echo "quorate: warning: $bundle is missing, so the node trusts no public CA; set SSL_CERT_FILE to a PEM file" >&2
        return 1
    fi
    temporary=$(mktemp -d) || return 1
    env -i LC_ALL=C.UTF-8 "$java" -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:+UseCompactObjectHeaders \
        -cp "$distribution/lib/org.quorate.cli.jar" org.quorate.cli.packaging.TrustStore "$bundle" "$temporary/cacerts"
    [ -e "$temporary/cacerts" ] && exec 9<"$temporary/cacerts"
    opened=$?
    rm -r "$temporary"
    return $opened
}
