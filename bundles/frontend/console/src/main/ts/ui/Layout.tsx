import type { ComponentChildren, VNode } from 'preact';
import type { ApiError } from '../api/http';
import type { Query } from '../api/query';
import { Notice } from './Status';
import { sentence } from './format';

interface SectionProps {
  title: string;
  /** Buttons beside the title. */
  actions?: ComponentChildren;
  children: ComponentChildren;
}

/** A titled part of a page. */
export function Section({ title, actions, children }: SectionProps): VNode {
  return (
    <section class="section">
      <header>
        <h2>{title}</h2>
        {actions && <Buttons>{actions}</Buttons>}
      </header>
      {children}
    </section>
  );
}

/** Places its children side by side while they fit. */
export function Columns({ children }: { children: ComponentChildren }): VNode {
  return <div class="columns">{children}</div>;
}

export function Buttons({ children }: { children: ComponentChildren }): VNode {
  return <div class="buttons">{children}</div>;
}

/** Labeled values. Those that are undefined, false or empty are left out. */
export function Facts({ items }: { items: Record<string, ComponentChildren> }): VNode {
  return (
    <dl class="facts">
      {Object.entries(items)
        .filter(([, value]) => value !== undefined && value !== false && value !== '')
        .map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
    </dl>
  );
}

/** Shows a failed request. `except` names the parameters whose errors appear beside a field. */
export function Failure({ error, except = [] }: { error: ApiError; except?: string[] }): VNode {
  const details = Object.entries(error.errors).filter(([name]) => !except.includes(name));
  return (
    <Notice tone="bad">
      <span class="failure lines">{[sentence(error.message), ...details.map((detail) => detail.join(': '))].join('\n')}</span>
    </Notice>
  );
}

/** Replaces a part whose feature is not running. That is the operator's choice, not a failure. */
export function Absent({ error }: { error: ApiError }): VNode {
  return <Notice tone="info">{sentence(error.message)}</Notice>;
}

/** Renders the data of a query. After a failure, the last data stays below the error. */
export function Loaded<T>({ query, children }: { query: Query<T>; children: (data: T) => ComponentChildren }): VNode {
  const { data, error } = query;
  if (error?.featureAbsent) {
    return <Absent error={error} />;
  }
  // The frame's banner already reports a node that does not respond, and the login dialog an expired session.
  const reported = data !== undefined && (error?.status === 0 || error?.status === 401);
  return (
    <>
      {error && !reported && <Failure error={error} />}
      {data !== undefined ? children(data) : !error && <Loading />}
    </>
  );
}

/** What replaces a whole page while its feature is not known to run, or undefined if the page can be shown. */
export function featurePlaceholder({ data, error }: Query<unknown>): VNode | undefined {
  if (error?.featureAbsent) {
    return <Absent error={error} />;
  }
  return data === undefined && !error ? <Loading /> : undefined;
}

export function Loading(): VNode {
  return (
    <p class="quiet" aria-busy="true">
      Loading…
    </p>
  );
}
