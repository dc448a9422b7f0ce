#!/bin/sh
# Runs the console's npm steps for Maven: "build.sh page" writes target/classes/page, and "build.sh test" runs the unit tests.
# Without npm, or with a Node.js that is too old for Vite, both are skipped and the bundle serves a notice.
set -eu
cd "$(dirname "$0")"

skip() {
    echo "WARNING: skipping the web console, because $1. Install Node.js 20.19 or newer with npm, and build again." >&2
    rm -rf target/classes/page
    exit 0
}
command -v npm >/dev/null 2>&1 || skip "npm is not installed"
node -e 'const [major, minor] = process.versions.node.split(".").map(Number);
    process.exit(major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19) ? 0 : 1)' ||
    skip "Vite does not run on Node.js $(node --version)"

if ! cmp -s package-lock.json node_modules/.installed-lock; then
    npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
    cp package-lock.json node_modules/.installed-lock
fi

case $1 in
page)
    built=target/classes/page/index.html
    if [ ! -f $built ] || [ -n "$(find src/main/ts package-lock.json vite.config.ts -newer $built -print -quit)" ]; then
        npm run --silent build -- --logLevel warn --outDir "$PWD/target/classes/page"
    fi
    ;;
test) npm test --silent ;;
esac
