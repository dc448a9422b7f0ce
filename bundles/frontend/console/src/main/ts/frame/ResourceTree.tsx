import type { VNode } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { useResources } from '../api/resources';
import { Icon } from '../ui/Icon';
import { toneOf } from '../ui/Status';
import { preference } from '../ui/preferences';
import { link } from './links';
import { address, here, navigate } from './router';
import { buildTree, VIEWS, visibleLines, type Branch, type Line, type View } from './tree';

const view = preference('tree', VIEWS);

/** Only the lines on the screen are rendered, so they have a fixed height. */
const LINE_PX = 26;

/** With more resources, branches start collapsed. */
const EXPANDED_UP_TO = 100;

const VIEW_NAMES: Record<View, string> = { server: 'Server view', folder: 'Folder view', pool: 'Pool view' };

/** The tree of all resources. Arrow keys move, expand and collapse; Enter opens. */
export function ResourceTree({ onSelect }: { onSelect: () => void }): VNode {
  const resources = useResources().data;
  const kind = view.value;
  const root = useMemo(() => buildTree(resources ?? [], kind), [resources, kind]);
  const [toggled, setToggled] = useState<Record<string, boolean>>({});
  const [cursor, setCursor] = useState('');
  const [top, setTop] = useState(0);
  const box = useRef<HTMLDivElement>(null);

  const selected = root.children.some(({ href }) => href === here(Object.fromEntries(address.value.query)))
    ? location.hash
    : link(address.value.subject);
  const isExpanded = (branch: Branch) =>
    toggled[branch.href] ??
    (branch === root || (resources?.length ?? 0) <= EXPANDED_UP_TO || branch.children.some(({ href }) => href === selected));
  const lines = visibleLines(root, isExpanded);
  const index = Math.max(
    0,
    lines.findIndex(({ branch }) => branch.href === (cursor || selected)),
  );
  const current = lines[index]!;

  useEffect(() => setCursor(''), [selected]);
  useEffect(() => {
    const element = box.current!;
    element.scrollTop = Math.min(index * LINE_PX, Math.max(element.scrollTop, (index + 1) * LINE_PX - element.clientHeight));
  }, [index]);

  const toggle = ({ branch, expanded }: Line) => setToggled({ ...toggled, [branch.href]: !expanded });
  const moveTo = (line: Line | undefined) => line && setCursor(line.branch.href);
  const select = ({ branch }: Line) => {
    setCursor('');
    navigate(branch.href);
    onSelect();
  };
  const keys: Record<string, () => void> = {
    ArrowDown: () => moveTo(lines[index + 1]),
    ArrowUp: () => moveTo(lines[index - 1]),
    Home: () => moveTo(lines[0]),
    End: () => moveTo(lines.at(-1)),
    ArrowRight: () => (current.expanded ? moveTo(lines[index + 1]) : toggle(current)),
    ArrowLeft: () => (current.expanded ? toggle(current) : moveTo(current.parent)),
    Enter: () => select(current),
  };

  const first = Math.floor(top / LINE_PX);
  const last = first + Math.ceil(Math.max(screen.height, innerHeight) / LINE_PX);
  return (
    <nav class="resources" aria-label="Resources">
      <select aria-label="View" value={kind} onChange={(event) => (view.value = event.currentTarget.value as View)}>
        {VIEWS.map((name) => (
          <option key={name} value={name}>
            {VIEW_NAMES[name]}
          </option>
        ))}
      </select>
      <div
        ref={box}
        role="tree"
        aria-label="Resources"
        aria-activedescendant={`line-${index}`}
        tabIndex={0}
        onScroll={(event) => setTop(event.currentTarget.scrollTop)}
        onKeyDown={(event) => {
          if (Object.hasOwn(keys, event.key)) {
            event.preventDefault();
            keys[event.key]!();
          }
        }}
      >
        <div role="presentation" style={{ height: `${lines.length * LINE_PX}px` }}>
          {lines.flatMap((line, number) => {
            const { href, label, icon, status, children } = line.branch;
            return (number < first || number > last) && number !== index ? (
              []
            ) : (
              <div
                key={href}
                id={`line-${number}`}
                role="treeitem"
                class={number === index ? 'cursor' : undefined}
                aria-label={status ? `${label}, ${status}` : label}
                aria-level={line.level}
                aria-posinset={line.position}
                aria-setsize={line.parent?.branch.children.length ?? 1}
                aria-expanded={children.length > 0 ? line.expanded : undefined}
                aria-selected={href === selected}
                style={{ top: `${number * LINE_PX}px`, height: `${LINE_PX}px`, paddingLeft: `${(line.level - 1) * 14}px` }}
                onClick={() => select(line)}
              >
                <span
                  class="twisty"
                  onClick={(event) => {
                    if (children.length > 0) {
                      event.stopPropagation();
                      toggle(line);
                    }
                  }}
                >
                  {children.length > 0 && <Icon name={line.expanded ? 'open' : 'closed'} />}
                </span>
                <span class={status && toneOf(status)}>
                  <Icon name={icon} />
                </span>
                <span class="label">{label}</span>
                {status && toneOf(status) !== 'good' && <small class={toneOf(status)}> {status}</small>}
              </div>
            );
          })}
        </div>
      </div>
    </nav>
  );
}
