/**
 * The form in which the user corrects how a spreadsheet is read: which column holds which field, and the answers to
 * questions such as the date format.
 */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { ActionSelect } from "../ui/choice.tsx";
import { NumberField, readFormData } from "../ui/number-field.tsx";
import { Card } from "../ui/page.tsx";
import { asksForEncoding, EncodingQuestion } from "./encoding-question.tsx";
import {
  type Answers,
  type ColumnNames,
  formatMapping,
  getMapping,
  IGNORE,
  type ImportReport,
  type Mapping,
  type Table,
} from "./import-report.ts";
import { listQuestions, Questions } from "./questions.tsx";
import { translateReason } from "./reasons.ts";
import { t } from "./words.ts";

const NUMERIC_FIELDS = ["headerLine", "shareFactor"];
const MAX_HEADER_LINE = 50;

export function ReadingOptions(props: {
  file: File;
  report: ImportReport;
  columns: ColumnNames;
  repeatableColumns: readonly string[];
  answers: Answers;
  isEdited: boolean;
  onEdit: () => void;
  onCheck: (answers: Answers) => void;
}): VNode | null {
  const { report, answers, repeatableColumns } = props;
  const { table } = report;
  const [editedMapping, setEditedMapping] = useState<Mapping>();
  const mapping = editedMapping ?? getMapping(table);
  const questions = listQuestions(report, answers);
  const needsEncoding = "encoding" in answers || asksForEncoding(report);
  if (!table && !needsEncoding && questions.length === 0) return null;

  function mapColumn(column: string, name: string): void {
    const displacedColumns = Object.keys(mapping)
      .filter(
        (otherColumn) =>
          mapping[otherColumn] === name && !repeatableColumns.includes(name),
      )
      .map((otherColumn) => [otherColumn, IGNORE]);
    setEditedMapping({
      ...mapping,
      ...Object.fromEntries(displacedColumns),
      [column]: name,
    });
  }

  function check(event: SubmitEvent): void {
    event.preventDefault();
    const formAnswers = [...readFormData(event.currentTarget as HTMLFormElement)]
      .filter(([, value]) => value !== "")
      .map(([name, value]) => [
        name,
        NUMERIC_FIELDS.includes(name) ? Number(value) : value,
      ]);
    const nextAnswers: Answers = { ...answers, ...Object.fromEntries(formAnswers) };
    if (editedMapping) nextAnswers.columns = formatMapping(editedMapping);
    // When the user picks another sheet or encoding, the column mapping and the header line are dropped, because they
    // described other cells.
    const isOtherSheet = table && nextAnswers.sheet && nextAnswers.sheet !== table.sheet;
    if (isOtherSheet || nextAnswers.encoding !== answers.encoding) {
      delete nextAnswers.columns;
      delete nextAnswers.headerLine;
    }
    props.onCheck(nextAnswers);
  }

  return (
    <Card title={t.howRead}>
      <form onSubmit={check} onInput={props.onEdit}>
        {needsEncoding && (
          <EncodingQuestion file={props.file} answer={answers.encoding} />
        )}
        <Questions questions={questions} />
        {table && (
          <Columns
            table={table}
            names={props.columns}
            mapping={mapping}
            onMap={mapColumn}
          />
        )}
        {table && table.headerLine <= MAX_HEADER_LINE && (
          <div class="header-line">
            <NumberField
              name="headerLine"
              label={t.headerLine}
              help={t.headerLineHelp}
              initial={table.headerLine}
              max={MAX_HEADER_LINE}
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
            <ActionSelect
              class={name ? "" : "border-warning"}
              label={t.readAs({ column: title })}
              value={name ?? ""}
              choices={[
                ...(name ? [] : [["", t.notRead] as const]),
                [IGNORE, t.ignore],
                ...Object.entries(props.names),
              ]}
              onChange={(value) => props.onMap(column, value)}
            />
            {!name && code && <div class="form-text">{translateReason({ code })}</div>}
          </div>
        </li>
      );
    })}
  </ul>
);
