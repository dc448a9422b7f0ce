#!/bin/sh
# Usage: manual.sh OUTPUT
#
# Copies docs/, the change log, and the README with the table of contents to OUTPUT.
# A link to any other file of the source tree becomes text that names the file.
set -eu
checkout=$(dirname -- "$(readlink -f -- "$0")")/../..
mkdir -p "$1"
output=$(readlink -f -- "$1")

cd "$checkout/docs"
find . -type f ! -name '.*' ! -name '*~' -exec cp --parents -t "$output" {} +
cd "$output"
text='\1 (`\2` in the source tree)'
find . -name '*.md' | while read -r page; do
    # One "../" for each directory from the page up to docs/.
    up=$(echo "$page" | sed 's,^\./,,; s,[^/]*$,,; s,[^/]*/,\\.\\./,g')
    sed -i -z -E -e "s,\]\(\.\./($up(README|CHANGELOG)\.md),](\1,g" -e "s,\[([^]]*)\]\(\.\./$up([^)#]*)[^)]*\),$text,g" "$page"
done
for page in README.md CHANGELOG.md; do
    # The prefix docs/ marks the links that stay.
    sed -z -E -e 's,\]\((README\.md|CHANGELOG\.md|#|https?:),](docs/\1,g' -e 's,\]\(docs/,]\x01(,g' \
        -e "s,\[([^]]*)\]\(([^)#]*)[^)]*\),$text,g" -e 's,\x01,,g' "$checkout/$page" >"$page"
done
