import type { VNode } from 'preact';
import { Facts } from './Layout';
import type { Field, Values } from './fields';
import { textOf } from './settings';

/** What the user has chosen in each step, without secrets and long texts. */
export function Answers({ steps, fields, values }: { steps: string[]; fields: Field[]; values: Values }): VNode {
  const answer = (field: Field) => {
    const value = values[field.name] || field.placeholder;
    if (field.type === 'checkbox') {
      return value === '1' ? field.label : [];
    }
    return value && field.type !== 'password' && field.type !== 'textarea' ? `${field.label}: ${textOf(field, value)}` : [];
  };
  const answers = (step: string) =>
    fields
      .filter((field) => field.step === step)
      .flatMap(answer)
      .join(' · ');
  return <Facts items={Object.fromEntries(steps.map((step) => [step, answers(step)]))} />;
}

/** The pages of a wizard, which can be visited in any order. */
export function Steps({
  steps,
  position,
  onSelect,
}: {
  steps: string[];
  position: number;
  onSelect: (position: number) => void;
}): VNode {
  return (
    <nav class="steps" aria-label="Steps">
      {steps.map((step, index) => (
        <button key={step} type="button" aria-current={index === position ? 'step' : undefined} onClick={() => onSelect(index)}>
          {step}
        </button>
      ))}
    </nav>
  );
}
