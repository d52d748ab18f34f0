/** The import of a spreadsheet: choose a file, see how it is read, correct that, and import it. */
import type { ComponentChildren, VNode } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { CheckField, Field } from "../ui/fields.tsx";
import { Form, type FormValues } from "../ui/form.tsx";
import { Loading } from "../ui/loaded.tsx";
import { Card } from "../ui/page.tsx";
import { ErrorAlert, type Explanations } from "../ui/problem.tsx";
import { common } from "../ui/words.ts";
import { HowRead } from "./how-read.tsx";
import { Faults, LeftOut } from "./notes.tsx";
import {
  type Answers,
  type ColumnNames,
  type TableQuery,
  type Told,
  toldBy,
} from "./reading.ts";
import { listSignQuestions, SignQuestion } from "./sign-questions.tsx";
import { t } from "./words.ts";

interface Props<R extends Told> {
  /** @param values the answers to `ask`; absent in a dry run */
  request: (file: File, query: TableQuery, values?: FormValues) => Promise<R>;
  columns: ColumnNames;
  /** Those that several columns of the file may be read as. */
  several?: readonly string[];
  /** Below the field for the file. */
  help: string;
  /** Kinds of files; "" for any. Default: spreadsheets. */
  accept?: string;
  /** The text of the button that imports. */
  submit: string;
  /** The import knows `partial`, so rows with errors can be skipped. */
  canSkip?: boolean;
  /** A value that `request` uses: when it changes, the file is tried again. */
  dependsOn?: string;
  explain?: Explanations;
  /** Fields above the button that imports. */
  ask?: (preview: R) => ComponentChildren;
  onDone: (result: R) => void;
  /** What the import would do, from the answer of the dry run. */
  children: (preview: R) => ComponentChildren;
}

interface ImportParams {
  file: File;
  answers: Answers;
}
interface Tried<R> extends ImportParams {
  preview?: R;
  error?: unknown;
  number: number;
}

export function TableImport<R extends Told>(props: Props<R>): VNode {
  const { request, columns, explain } = props;
  const [asked, setAsked] = useState<ImportParams>();
  const [tried, setTried] = useState<Tried<R>>();
  const [isBusy, setBusy] = useState(false);
  const [isEdited, setEdited] = useState(false);
  const tries = useRef(0);
  const whole = useRef<HTMLDivElement>(null);

  // Not a query, because the file must not be sent again with every change in the building.
  useEffect(() => {
    if (!asked) return;
    const number = ++tries.current;
    setBusy(true);
    void request(asked.file, { ...asked.answers, dryRun: true })
      .then(
        (preview) => ({ preview }),
        (error: unknown) => ({ error }),
      )
      .then((outcome) => {
        if (number !== tries.current) return;
        setTried({ ...asked, ...outcome, number });
        setEdited(false);
        setBusy(false);
      });
  }, [asked, props.dependsOn]);

  // The button that has asked for the check is gone with it. The keyboard goes on at the errors, or at the preview.
  useEffect(() => {
    if (document.activeElement === document.body)
      whole.current?.querySelector<HTMLElement>("[data-outcome]")?.focus();
  }, [tried]);

  async function choose({ currentTarget }: Event): Promise<void> {
    const [chosen] = (currentTarget as HTMLInputElement).files ?? [];
    if (!chosen) return;
    // A copy, so that the import gets what the preview has shown, also if the file is edited meanwhile.
    const file = new File([await chosen.arrayBuffer()], chosen.name, chosen);
    setTried(undefined);
    setAsked({ file, answers: {} });
  }

  async function commit(
    { file, answers }: ImportParams,
    values: FormValues,
  ): Promise<void> {
    const partial = values.has("partial");
    const query = { ...answers, dryRun: false, ...(partial && { partial }) };
    const result = await request(file, query, values);
    setTried(undefined);
    setAsked(undefined);
    props.onDone(result);
  }

  const told: Told = tried?.preview ?? toldBy(tried?.error);
  const faults = told.rejected ?? [];
  const signQuestions = listSignQuestions(told);
  const isExplained = Object(tried?.error).code in (explain ?? {});
  return (
    <div ref={whole}>
      <Card>
        <Field
          name="file"
          label={t.file}
          help={props.help}
          type="file"
          accept={props.accept ?? ".xlsx,.csv,.tsv,.txt"}
          onChange={choose}
          // Otherwise, choosing the corrected file of the same name is no change.
          onClick={({ currentTarget }) => {
            currentTarget.value = "";
          }}
        />
      </Card>
      {tried && (
        <div key={tried.number}>
          {signQuestions.map((one) => (
            <SignQuestion
              key={one.values?.column}
              of={one}
              told={told}
              onAnswer={(more) =>
                setAsked({ file: tried.file, answers: { ...tried.answers, ...more } })
              }
            />
          ))}
          {faults.length > 0 && !isExplained ? (
            <Faults of={faults} columns={columns} />
          ) : (
            <ErrorAlert
              error={tried.error}
              explain={{ MALFORMED_BODY: t.unreadable, ...explain }}
            />
          )}
          {!tried.preview && faults.length === 0 && (
            <button
              type="button"
              class="btn btn-secondary mb-3"
              onClick={() => setAsked({ file: tried.file, answers: tried.answers })}
            >
              {common.again}
            </button>
          )}
          <HowRead
            told={told}
            columns={columns}
            several={props.several ?? []}
            answers={tried.answers}
            isEdited={isEdited}
            onEdit={() => setEdited(true)}
            onCheck={(answers) => setAsked({ file: tried.file, answers })}
          />
          <LeftOut of={told} columns={columns} />
        </div>
      )}
      {isBusy && <Loading />}
      {tried?.preview && !isBusy && !isEdited && signQuestions.length === 0 && (
        <Card title={t.preview({ file: tried.file.name })}>
          <div role="status" class="mb-3" tabIndex={-1} data-outcome>
            {props.children(tried.preview)}
          </div>
          {(faults.length === 0 || props.canSkip) && (
            <Form
              submit={props.submit}
              explain={explain}
              onSubmit={(values) => commit(tried, values)}
            >
              {props.ask?.(tried.preview)}
              {faults.length > 0 && <CheckField name="partial" label={t.skip} required />}
            </Form>
          )}
        </Card>
      )}
    </div>
  );
}
