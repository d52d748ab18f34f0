/** Which column is read as what, and the questions that a file raises. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { NumberField, readFormData } from "../ui/number-field.tsx";
import { Card } from "../ui/page.tsx";
import { Questions, questionsOf } from "./questions.tsx";
import {
  type Answers,
  asParameter,
  type ColumnNames,
  IGNORE,
  type Mapping,
  mappingOf,
  type Table,
  type Told,
} from "./reading.ts";
import { translateReason } from "./reasons.ts";
import { t } from "./words.ts";

const NUMBERS = ["headerLine", "shareFactor"];
const LAST_HEADER_LINE = 50;

export function HowRead(props: {
  told: Told;
  columns: ColumnNames;
  several: readonly string[];
  answers: Answers;
  isEdited: boolean;
  onEdit: () => void;
  onCheck: (answers: Answers) => void;
}): VNode | null {
  const { told, answers, several } = props;
  const { table } = told;
  const [changed, setChanged] = useState<Mapping>();
  const mapping = changed ?? mappingOf(table);
  const questions = questionsOf(told, answers);
  if (!table && questions.length === 0) return null;

  function map(column: string, name: string): void {
    const rivals = Object.keys(mapping)
      .filter((other) => mapping[other] === name && !several.includes(name))
      .map((other) => [other, IGNORE]);
    setChanged({ ...mapping, ...Object.fromEntries(rivals), [column]: name });
  }

  function check(event: SubmitEvent): void {
    event.preventDefault();
    const given = [...readFormData(event.currentTarget as HTMLFormElement)]
      .filter(([, value]) => value !== "")
      .map(([name, value]) => [name, NUMBERS.includes(name) ? Number(value) : value]);
    const next: Answers = { ...answers, ...Object.fromEntries(given) };
    if (changed) next.columns = asParameter(changed);
    // Letters and lines mean something else in another sheet.
    if (table && next.sheet && next.sheet !== table.sheet) {
      delete next.columns;
      delete next.headerLine;
    }
    props.onCheck(next);
  }

  return (
    <Card title={t.howRead}>
      <form onSubmit={check} onInput={props.onEdit}>
        <Questions of={questions} />
        {table && (
          <Columns table={table} names={props.columns} mapping={mapping} onMap={map} />
        )}
        {table && table.headerLine <= LAST_HEADER_LINE && (
          <div class="header-line">
            <NumberField
              name="headerLine"
              label={t.headerLine}
              help={t.headerLineHelp}
              initial={table.headerLine}
              max={LAST_HEADER_LINE}
            />
          </div>
        )}
        <button
          type="submit"
          class={`btn btn-${props.isEdited ? "primary" : "secondary"}`}
        >
          {t.check}
        </button>
      </form>
    </Card>
  );
}

const Columns = (props: {
  table: Table;
  names: ColumnNames;
  mapping: Mapping;
  onMap: (column: string, name: string) => void;
}): VNode => (
  <ul class="list-group list-group-flush mb-3">
    {props.table.columns.map(({ column, heading, samples = [], code }) => {
      const name = props.mapping[column];
      const title = heading || t.column({ count: column });
      return (
        <li
          key={column}
          class="list-group-item d-flex flex-wrap align-items-center column-gap-3 row-gap-1 px-0"
        >
          <div class="row-text">
            <span class="text-body-secondary me-2">{column}</span>
            <span class="fw-semibold">{heading}</span>
            <div class="small text-body-secondary">{samples.join(" · ")}</div>
          </div>
          <div class="read-as">
            <select
              class={`form-select ${name ? "" : "border-warning"}`}
              aria-label={t.readAs({ column: title })}
              value={name ?? ""}
              onChange={({ currentTarget }) => props.onMap(column, currentTarget.value)}
            >
              {!name && <option value="">{t.notRead}</option>}
              <option value={IGNORE}>{t.ignore}</option>
              {Object.entries(props.names).map(([value, text]) => (
                <option key={value} value={value}>
                  {text}
                </option>
              ))}
            </select>
            {!name && code && <div class="form-text">{translateReason({ code })}</div>}
          </div>
        </li>
      );
    })}
  </ul>
);
