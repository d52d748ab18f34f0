import type { VNode } from "preact";
import { useId } from "preact/hooks";
import type { Choices } from "./fields.tsx";

/** A select field for use outside a form. The caller keeps its value, for example in the URL. */
export function ControlledSelect(props: {
  label: string;
  value: string;
  choices: Choices;
  onChange: (value: string) => unknown;
}): VNode {
  const id = useId();
  return (
    <div>
      <label class="form-label small mb-1" for={id}>
        {props.label}
      </label>
      <select
        id={id}
        class="form-select"
        value={props.value}
        onChange={({ currentTarget }) => props.onChange(currentTarget.value)}
      >
        {props.choices.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </div>
  );
}
