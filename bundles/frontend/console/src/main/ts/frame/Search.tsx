import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { isGuest, keywordsOf, nameOf, TYPE_NAMES, useResources } from '../api/resources';
import { denial } from '../api/rights';
import { useDatacenterPages } from '../pages/index';
import { Icon, type IconName } from '../ui/Icon';
import { matches } from '../ui/format';
import { DATACENTER, link, subjectOf } from './links';
import { navigate } from './router';

const MAX_RESULTS = 12;

interface Result {
  href: string;
  icon: IconName;
  name: string;
  detail: string;
}

function useResults(search: string): Result[] {
  const resources = useResources().data ?? [];
  const pages = useDatacenterPages();
  if (search.trim() === '') {
    return [];
  }
  const named = (name: string) => Number(name.toLowerCase().split(' ')[0] === search.trim().toLowerCase());
  return [
    ...pages
      .filter(({ title, group = '', needs }) => matches(`${title} ${group}`, search) && !denial(needs?.({})))
      .map(({ id, title }): Result => ({ href: link(DATACENTER, id), icon: 'datacenter', name: title, detail: 'Page' })),
    ...resources
      .filter((resource) => matches(keywordsOf(resource), search))
      .map((resource) => ({
        href: link(subjectOf(resource)),
        icon: resource.type,
        name: nameOf(resource),
        detail: TYPE_NAMES[resource.type] + (isGuest(resource) ? ` on ${resource.node}` : ''),
      })),
  ]
    .sort((a, b) => named(b.name) - named(a.name))
    .slice(0, MAX_RESULTS);
}

/** Finds resources and pages. The key `/` focuses it. */
export function Search(): VNode {
  const [search, setSearch] = useState('');
  const [active, setActive] = useState(0);
  const [focused, setFocused] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  const results = useResults(search);
  const open = focused && results.length > 0;

  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (event.key === '/' && !(event.target as Element).closest('input, textarea, select, [contenteditable], dialog')) {
        event.preventDefault();
        input.current?.focus();
      }
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);

  const choose = (result: Result | undefined) => {
    if (result) {
      navigate(result.href);
      setSearch('');
    }
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: results.length - 1 }[event.key];
    if (step !== undefined && open) {
      event.preventDefault();
      setActive((active + step) % results.length);
    } else if (event.key === 'Enter') {
      choose(results[active]);
    } else if (event.key === 'Escape') {
      setSearch('');
    }
  };

  return (
    <div class="search" role="search">
      <input
        ref={input}
        type="text"
        role="combobox"
        aria-label="Search"
        aria-autocomplete="list"
        aria-expanded={open}
        aria-controls="search-results"
        aria-activedescendant={open ? `search-${active}` : undefined}
        placeholder="Search (press /)"
        autocomplete="off"
        value={search}
        onInput={(event) => {
          setSearch(event.currentTarget.value);
          setActive(0);
        }}
        onKeyDown={onKeyDown}
        onFocus={() => setFocused(true)}
        onBlur={() => setFocused(false)}
      />
      <ul
        id="search-results"
        role="listbox"
        aria-label="Search results"
        hidden={!open}
        onMouseDown={(event) => event.preventDefault()}
      >
        {results.map((result, index) => (
          <li
            key={result.href}
            id={`search-${index}`}
            role="option"
            aria-selected={index === active}
            onClick={() => choose(result)}
          >
            <Icon name={result.icon} /> {result.name} <span class="quiet">{result.detail}</span>
          </li>
        ))}
      </ul>
      <div role="status">{focused && search.trim() !== '' && !open && <p>Nothing matches.</p>}</div>
    </div>
  );
}
