/**
 * The steps of a spreadsheet import: the user chooses a file, sees a preview of how it is read, corrects that if
 * necessary, and imports it.
 */
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { CheckField, Field } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { Loading } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { ErrorAlert, type Explanations } from "../ui/problem.tsx";
import { common } from "../ui/words.ts";
import {
  type Answers,
  type ColumnNames,
  type ImportReport,
  type TableQuery,
  toImportReport,
} from "./import-report.ts";
import { FileErrors, SkippedItems } from "./notes.tsx";
import { ReadingOptions } from "./reading-options.tsx";
import { listSignQuestions, SignQuestion } from "./sign-questions.tsx";
import { t } from "./words.ts";

interface Props<R extends ImportReport> {
  /**
   * Sends the file to the API, as a dry run or as the real import.
   * @param values the values of the fields from `renderFields`. They are absent in a dry run.
   */
  request: (file: File, query: TableQuery, values?: FormValues) => Promise<R>;
  columns: ColumnNames;
  /** The fields that more than one column of the file may be mapped to. */
  repeatableColumns?: readonly string[];
  /** The help text below the file field. */
  help: string;
  /** The accepted file types, or "" for any type. By default, spreadsheets and text files are accepted. */
  accept?: string;
  /** The label of the button that starts the import. */
  submit: string;
  /** True if the import's route supports the parameter `partial`, so that the user can skip rows with errors. */
  canSkip?: boolean;
  /** A value that `request` depends on. When it changes, the dry run is repeated. */
  dependsOn?: string;
  explain?: Explanations;
  /** Renders a question on which the preview depends, or returns false. Its answer repeats the dry run. */
  renderQuestion?: (preview: R, onAnswer: (answers: Answers) => void) => VNode | false;
  /** Renders additional form fields above the import button. */
  renderFields?: (preview: R) => ComponentChildren;
  onDone: (result: R) => void;
  /** Renders a preview of what the import would do, from the response of the dry run. */
  children: (preview: R) => ComponentChildren;
}

interface ImportParams {
  file: File;
  answers: Answers;
}
interface DryRun<R> extends ImportParams {
  preview?: R;
  error?: unknown;
  requestId: number;
}

export function TableImport<R extends ImportReport>(props: Props<R>): VNode {
  const { request, columns, explain } = props;
  const [params, setParams] = useState<ImportParams>();
  const [dryRun, setDryRun] = useState<DryRun<R>>();
  const [isBusy, setBusy] = useState(false);
  const [isEdited, setEdited] = useState(false);
  const requestCount = useRef(0);
  const container = useRef<HTMLDivElement>(null);

  // The dry run uses an effect and not a query, because a query would upload the file again after every change in the
  // building.
  useEffect(() => {
    if (!params) return;
    const requestId = ++requestCount.current;
    setBusy(true);
    void request(params.file, { ...params.answers, dryRun: true })
      .then(
        (preview) => ({ preview }),
        (error: unknown) => ({ error }),
      )
      .then((outcome) => {
        if (requestId !== requestCount.current) return;
        setDryRun({ ...params, ...outcome, requestId });
        setEdited(false);
        setBusy(false);
      });
  }, [params, props.dependsOn]);

  // A new dry run re-renders the form, so the button that started it loses the focus. The focus then moves to the
  // errors or the preview, for keyboard users.
  useEffect(() => {
    if (document.activeElement?.matches("body, [tabindex='-1']"))
      container.current?.querySelector<HTMLElement>("[data-outcome]")?.focus();
  }, [dryRun]);

  async function onFileChange({ currentTarget }: Event): Promise<void> {
    const [original] = (currentTarget as HTMLInputElement).files ?? [];
    if (!original) return;
    // The file is copied into memory, so that the import matches the preview even if the file is edited on disk in
    // between.
    const file = new File([await original.arrayBuffer()], original.name, original);
    setDryRun(undefined);
    setParams({ file, answers: {} });
  }

  async function commit(
    { file, answers }: ImportParams,
    values: FormValues,
  ): Promise<void> {
    const partial = values.has("partial");
    const query = { ...answers, dryRun: false, ...(partial && { partial }) };
    const result = await request(file, query, values);
    setDryRun(undefined);
    setParams(undefined);
    props.onDone(result);
  }

  const report: ImportReport = dryRun?.preview ?? toImportReport(dryRun?.error);
  const errors = report.rejected ?? [];
  const signQuestions = listSignQuestions(report);
  const answer = (newAnswers: Answers): void =>
    setParams(
      dryRun && { file: dryRun.file, answers: { ...dryRun.answers, ...newAnswers } },
    );
  const question = dryRun?.preview && props.renderQuestion?.(dryRun.preview, answer);
  const isExplained = Object(dryRun?.error).code in (explain ?? {});
  return (
    <div ref={container}>
      <Card>
        <Field
          name="file"
          label={t.file}
          help={props.help}
          type="file"
          accept={props.accept ?? ".xlsx,.csv,.tsv,.txt"}
          onChange={onFileChange}
          // Clears the field, because the browser fires no change event if a corrected file with the same name is
          // chosen.
          onClick={({ currentTarget }) => {
            currentTarget.value = "";
          }}
        />
      </Card>
      {dryRun && (
        <div key={dryRun.requestId}>
          {signQuestions.map((warning) => (
            <SignQuestion
              key={warning.values?.column}
              warning={warning}
              report={report}
              onAnswer={answer}
            />
          ))}
          {question}
          {errors.length > 0 && !isExplained ? (
            <FileErrors errors={errors} columns={columns} />
          ) : (
            <ErrorAlert
              error={dryRun.error}
              explain={{ MALFORMED_BODY: t.unreadable, ...explain }}
            />
          )}
          {!dryRun.preview && errors.length === 0 && (
            <button
              type="button"
              class="btn btn-secondary mb-3"
              onClick={() => setParams({ file: dryRun.file, answers: dryRun.answers })}
            >
              {common.again}
            </button>
          )}
          <ReadingOptions
            file={dryRun.file}
            report={report}
            columns={columns}
            repeatableColumns={props.repeatableColumns ?? []}
            answers={dryRun.answers}
            isEdited={isEdited}
            onEdit={() => setEdited(true)}
            onCheck={(answers) => setParams({ file: dryRun.file, answers })}
          />
          <SkippedItems report={report} columns={columns} />
        </div>
      )}
      {isBusy && <Loading />}
      {dryRun?.preview &&
        !isBusy &&
        !isEdited &&
        !question &&
        signQuestions.length === 0 && (
          <Card title={t.preview({ file: dryRun.file.name })}>
            <div role="status" class="mb-3" tabIndex={-1} data-outcome>
              {props.children(dryRun.preview)}
            </div>
            {(errors.length === 0 || props.canSkip) && (
              <Form
                submit={props.submit}
                explain={explain}
                onSubmit={(values) => commit(dryRun, values)}
              >
                {props.renderFields?.(dryRun.preview)}
                {errors.length > 0 && (
                  <CheckField name="partial" label={t.skip} required />
                )}
              </Form>
            )}
          </Card>
        )}
    </div>
  );
}
