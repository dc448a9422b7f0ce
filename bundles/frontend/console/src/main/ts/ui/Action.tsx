import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { pvesh } from '../api/commands';
import { ApiError, type ApiRequest } from '../api/http';
import { refreshAll } from '../api/query';
import { denial, type Need } from '../api/rights';
import { send } from '../api/session';
import { isUpid } from '../api/tasks';
import { Command } from './Copy';
import { Dialog, openDialog } from './Dialog';
import { Fields } from './Form';
import { Buttons, Failure } from './Layout';
import { Notice } from './Status';
import { Answers, Steps } from './Steps';
import { TaskLog } from './TaskLog';
import { useDraft } from './drafts';
import { applicable, validate, type Field, type Values } from './fields';

export interface ActionProps<T> {
  /** The text of the button. */
  label: string;
  /** The dialog's title, which names the object. With the page, it identifies the draft of the form. Default: the label. */
  title?: string;
  /** The text of the button that confirms. Default: the label. */
  confirm?: string;
  /** The privilege without which the button is disabled. */
  needs?: Need;
  /** Another reason to disable the button. */
  unavailable?: string | false;
  kind?: 'primary' | 'danger';
  wide?: boolean;
  /** Fields that have a `step` turn the dialog into a wizard. */
  fields?: Field[];
  initial?: Values;
  /** Builds the request. It is called for incomplete values too, to show the command line. */
  request: (values: Values) => ApiRequest;
  /** Builds the equivalent command line. Default: the request as a `pvesh` command. */
  cli?: (values: Values) => string;
  /** Renders the response. Default: the log if it is a task; otherwise the dialog closes. */
  result?: (data: T, values: Values) => ComponentChildren;
  /** Called when the request has succeeded. */
  onDone?: (data: T, values: Values) => void;
  /** Explains the action, above the fields. */
  children?: ComponentChildren | ((values: Values) => ComponentChildren);
}

/** Whether the messages beside the fields say everything. */
function isAtFields({ errors }: ApiError, fields: Field[]): boolean {
  const names = Object.keys(errors);
  return names.length > 0 && names.every((name) => fields.some((field) => field.name === name));
}

/** The dialog of an {@link Action}. */
export function ActionDialog<T>({ close, ...props }: ActionProps<T> & { close: () => void }): VNode {
  const title = props.title ?? props.label;
  const [page] = useState(location.hash.split('?')[0]);
  const [draft, setDraft] = useDraft<Values>(`action ${page} ${title}`);
  const [restored, setRestored] = useState(draft !== undefined);
  const [secrets, setSecrets] = useState<Values>({});
  const [errors, setErrors] = useState<Values>({});
  const [failure, setFailure] = useState<ApiError | undefined>(undefined);
  const [busy, setBusy] = useState(false);
  const [outcome, setOutcome] = useState<ComponentChildren>(undefined);
  const [retry, setRetry] = useState<Values | undefined>(undefined);
  const [position, setPosition] = useState(0);
  const form = useRef<HTMLFormElement>(null);

  const { fields, values } = applicable(props.fields ?? [], { ...props.initial, ...draft, ...secrets });
  const passwords = fields.filter(({ type }) => type === 'password').map(({ name }) => name);

  const steps = [...new Set(fields.flatMap(({ step }) => step ?? []))];
  const visible = fields.filter(({ step }) => step === steps[position]);
  const isLast = position >= steps.length - 1;

  useEffect(() => form.current?.querySelector<HTMLElement>('.steps ~ .field :enabled')?.focus(), [position]);
  useEffect(() => form.current?.querySelector<HTMLElement>('[aria-invalid]')?.focus(), [errors]);

  const report = (problems: Values) => {
    setErrors(problems);
    const step = fields.find(({ name }) => name in problems)?.step;
    if (step) {
      setPosition(steps.indexOf(step));
    }
  };

  const change = (name: string, value: string) =>
    passwords.includes(name) ? setSecrets({ ...secrets, [name]: value }) : setDraft({ ...draft, [name]: value });

  const submit = async () => {
    const problems = validate(isLast ? fields : visible, values);
    report(problems);
    setFailure(undefined);
    if (busy || Object.keys(problems).length > 0) {
      return;
    }
    if (!isLast) {
      return setPosition(position + 1);
    }
    setBusy(true);
    try {
      const data = await send<T>(props.request(values));
      setDraft(undefined);
      props.onDone?.(data, values);
      const shown = props.result
        ? props.result(data, values)
        : isUpid(data) && <TaskLog upid={data} onFailure={() => setRetry(draft)} />;
      return shown ? setOutcome(shown) : close();
    } catch (thrown) {
      const error = ApiError.of(thrown);
      report(error.errors);
      setFailure(error);
    } finally {
      setBusy(false);
      refreshAll('change');
    }
  };

  if (outcome) {
    const reopen = () => {
      setDraft(retry);
      setRetry(undefined);
      setOutcome(undefined);
    };
    return (
      <Dialog key="result" title={title} onClose={close} wide={props.wide}>
        {outcome}
        <Buttons>
          {retry && <Button label="Back to the form" onClick={reopen} />}
          <button type="submit" onClick={close}>
            Close
          </button>
        </Buttons>
      </Dialog>
    );
  }
  const reset = () => {
    setDraft(undefined);
    setRestored(false);
    setPosition(0);
  };
  return (
    <Dialog key="form" title={title} onClose={close} wide={props.wide}>
      <form
        ref={form}
        noValidate
        onSubmit={(event) => {
          event.preventDefault();
          void submit();
        }}
      >
        {restored && (
          <Notice tone="info">
            Your earlier input has been restored.{' '}
            <button type="button" class="small" onClick={reset}>
              Discard it
            </button>
          </Notice>
        )}
        {typeof props.children === 'function'
          ? (props.children as (values: Values) => ComponentChildren)(values)
          : props.children}
        {steps.length > 0 && <Steps steps={steps} position={position} onSelect={setPosition} />}
        {isLast && position > 0 && <Answers steps={steps.slice(0, -1)} fields={fields} values={values} />}
        <Fields fields={visible} values={values} errors={errors} onChange={change} />
        {failure && !isAtFields(failure, fields) && <Failure error={failure} except={fields.map(({ name }) => name)} />}
        {isLast && <Command text={props.cli?.(values) ?? pvesh(props.request(values), passwords)} />}
        <Buttons>
          <button type="button" onClick={close}>
            Cancel
          </button>
          {position > 0 && <Button label="Back" onClick={() => setPosition(position - 1)} />}
          <button type="submit" class={props.kind ?? 'primary'} aria-disabled={busy}>
            {busy ? 'Working…' : isLast ? (props.confirm ?? props.label) : 'Next'}
          </button>
        </Buttons>
      </form>
    </Dialog>
  );
}

interface ButtonProps extends Pick<ActionProps<unknown>, 'label' | 'needs' | 'unavailable' | 'kind'> {
  onClick: () => void;
}

/** A button that names the reason if it is disabled. It stays focusable, so that keyboard users find the reason too. */
export function Button({ label, needs, unavailable, kind, onClick }: ButtonProps): VNode {
  const reason = denial(needs) || unavailable || undefined;
  return (
    <button
      type="button"
      class={kind}
      aria-disabled={reason ? true : undefined}
      title={reason}
      onClick={reason ? undefined : onClick}
    >
      {label}
    </button>
  );
}

/**
 * A button that opens a dialog with a form, shows the equivalent command line, and sends one request.
 * The dialog keeps the properties that the button had when it was clicked.
 */
export function Action<T = unknown>(props: ActionProps<T>): VNode {
  return <Button {...props} onClick={() => openDialog((close) => <ActionDialog {...props} close={close} />)} />;
}
