#!/bin/sh
# Substitutes for crm_attribute, crm_master and crm_node. Keeps the attributes of one instance on this node, one file each.
# A deleted attribute is an empty file.
tool=${0##*/} self=$OCF_RESKEY_CRM_meta_on_node
unsupported() { echo "ocf-exit-reason:$tool $1 needs Pacemaker" >&2; exit 3; }

if [ "$tool" = crm_node ]; then
    case $1 in -n | --name) echo "$self"; exit ;; *) unsupported "$1" ;; esac
fi

name=promotion-score operation=query value= quiet= default= node=$self
while [ $# -gt 0 ]; do
    option=$1; shift
    case $option in --*=*) set -- "${option#*=}" "$@"; option=${option%%=*} ;; esac
    case $option in
    -G | --query | --get-value) operation=query; continue ;;
    -D | --delete | --delete-attr) operation=update value=; continue ;;
    -q | -Q | --quiet) quiet=1; continue ;;
    -p | --promotion) case $1 in -* | '') continue ;; esac ;;
    -v | --update | --attr-value) operation=update value=$1 ;;
    -n | --name | --attr-name) name=$1 ;;
    -N | -U | --node | --node-uname) node=$1 ;;
    -d | --default) default=$1 ;;
    -t | --type) case $1 in nodes | status) ;; *) unsupported "--type $1" ;; esac ;;
    -l | --lifetime | -r | --resource) ;;
    *) unsupported "$option" ;;
    esac
    [ $# -gt 0 ] || { echo "$tool: $option needs a value" >&2; exit 64; }
    shift
done

[ "$node" = "$self" ] || [ "$node" = "$(uname -n)" ] || unsupported "for the node $node"
case $name in
"master-$OCF_RESOURCE_INSTANCE") name=promotion-score ;;
'' | .* | */*) echo "$tool: '$name' is not a valid attribute name" >&2; exit 64 ;;
esac
file=$QUORATE_ATTRIBUTES/$name

if [ $operation = update ]; then
    printf %s "$value" >"$QUORATE_ATTRIBUTES/.$$" && mv "$QUORATE_ATTRIBUTES/.$$" "$file"
    exit
fi
value=$(cat "$file" 2>/dev/null)
value=${value:-$default}
[ -n "$value" ] || exit 105
if [ -n "$quiet" ]; then printf '%s\n' "$value"; else printf 'scope=status name=%s value=%s\n' "$name" "$value"; fi
