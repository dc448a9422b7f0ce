import type { VNode } from 'preact';
import { useId } from 'preact/hooks';
import { useQuery } from '../api/query';
import type { Field, Option, Values } from './fields';

interface Choice {
  value: string;
  label: string;
}

interface RowProps {
  field: Field;
  values: Values;
  error?: string;
  onChange: (value: string) => void;
}

function choiceOf(option: Option): Choice {
  return typeof option === 'string' ? { value: option, label: option } : option;
}

/** Returns the options, and why they cannot be read. */
function useChoices(field: Field, values: Values): [Choice[], string | undefined] {
  const given = typeof field.options === 'function' ? field.options(values) : (field.options ?? []);
  const { data, error } = useQuery<never>(Array.isArray(given) ? null : given.path, { seconds: 0, events: false });
  const options = Array.isArray(given) ? given : data === undefined ? [] : given.options(data);
  return [options.map(choiceOf), error && `The choices cannot be listed: ${error.message}`];
}

/** Adds current values that are not offered, so that they are neither hidden nor lost. */
function including(choices: Choice[], values: string[]): Choice[] {
  return [...choices, ...values.filter((value) => !choices.some((choice) => choice.value === value)).map(choiceOf)];
}

function Note({ id, error, help }: { id: string; error?: string; help?: string }): VNode {
  return (
    <div id={`${id}-note`} class="note">
      {error && <p class="bad lines">{error}</p>}
      {help && <p class="quiet">{help}</p>}
    </div>
  );
}

function Row({ field, values, error, onChange }: RowProps): VNode {
  const id = useId();
  const [choices, unlisted] = useChoices(field, values);
  const { name, label, required, disabled, placeholder, autocomplete = 'off' } = field;
  const type = unlisted ? 'text' : (field.type ?? (field.options ? 'select' : 'text'));
  const value = values[name] ?? '';
  const help = unlisted ?? field.help;
  const described = { 'aria-invalid': error ? true : undefined, 'aria-describedby': `${id}-note` };
  const common = { id, name, required, disabled, ...described };
  const onInput = (event: { currentTarget: { value: string } }) => onChange(event.currentTarget.value);
  const note = <Note {...{ id, error, help }} />;

  if (type === 'multi') {
    const chosen = value.split(',').filter(Boolean);
    const toggle = (item: string) =>
      onChange((chosen.includes(item) ? chosen.filter((one) => one !== item) : [...chosen, item]).join(','));
    return (
      <div class="field" role="group" aria-labelledby={id} aria-describedby={`${id}-note`}>
        <span id={id} class={required ? 'required' : undefined}>
          {label}
        </span>
        <div class="choices">
          {including(choices, chosen).map((choice) => (
            <label key={choice.value}>
              <input
                type="checkbox"
                disabled={disabled}
                checked={chosen.includes(choice.value)}
                onChange={() => toggle(choice.value)}
              />
              {choice.label}
            </label>
          ))}
          {choices.length + chosen.length === 0 && <span class="quiet">None available</span>}
        </div>
        {note}
      </div>
    );
  }
  const control = () => {
    switch (type) {
      case 'checkbox':
        return <input {...common} type="checkbox" checked={value === '1'} onChange={() => onChange(value === '1' ? '0' : '1')} />;
      case 'textarea':
        return <textarea {...common} rows={4} spellcheck={false} placeholder={placeholder} value={value} onInput={onInput} />;
      case 'select':
        return (
          <select {...common} value={value} onChange={onInput}>
            {(!required || value === '') && <option value="">{placeholder ?? (required ? 'Select…' : '')}</option>}
            {including(choices, value ? [value] : []).map((choice) => (
              <option key={choice.value} value={choice.value}>
                {choice.label}
              </option>
            ))}
          </select>
        );
      case 'password':
        return (
          <input
            {...common}
            type="password"
            autocomplete={field.autocomplete ?? 'new-password'}
            value={value}
            onInput={onInput}
          />
        );
      default:
        return (
          <>
            <input
              {...{ ...common, autocomplete, placeholder, value, onInput }}
              type="text"
              inputMode={type === 'number' ? 'numeric' : undefined}
              list={choices.length > 0 ? `${id}-list` : undefined}
              autocapitalize="none"
              spellcheck={false}
            />
            <datalist id={`${id}-list`}>
              {choices.map((choice) => (
                <option key={choice.value} {...choice} />
              ))}
            </datalist>
          </>
        );
    }
  };
  return (
    <div class="field">
      <label for={id} class={required ? 'required' : undefined}>
        {label}
      </label>
      {control()}
      {note}
    </div>
  );
}

interface FileProps {
  label: string;
  /** The extensions that the browser offers. */
  accept: string[];
  error: string;
  help?: string;
  disabled?: boolean;
  onChange: (file: File | undefined) => void;
}

/** A required file. It is not a {@link Field}, because its value is not text. */
export function FileField({ label, accept, error, help, disabled, onChange }: FileProps): VNode {
  const id = useId();
  return (
    <div class="field">
      <label for={id} class="required">
        {label}
      </label>
      <input
        id={id}
        type="file"
        accept={accept.join(',')}
        required
        disabled={disabled}
        aria-invalid={error ? true : undefined}
        aria-describedby={`${id}-note`}
        onChange={(event) => onChange(event.currentTarget.files?.[0])}
      />
      <Note {...{ id, error, help }} />
    </div>
  );
}

interface Props {
  fields: Field[];
  values: Values;
  /** By field name. */
  errors?: Values;
  onChange: (name: string, value: string) => void;
}

/** Labeled controls, each with its help and its error. */
export function Fields({ fields, values, errors = {}, onChange }: Props): VNode {
  return (
    <>
      {fields.map((field) => (
        <Row
          key={field.name}
          field={field}
          values={values}
          error={errors[field.name]}
          onChange={(value) => onChange(field.name, value)}
        />
      ))}
    </>
  );
}
