/**
 * Uploads bank statement files for several buildings at once. Each bank account in a file is matched to its buildings,
 * and a preview is shown before anything is booked.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type BankStatement } from "../../api/api.ts";
import { useAction } from "../../api/hooks.ts";
import { ApiError } from "../../api/problem.ts";
import { texts } from "../../language/texts.ts";
import { inBuilding } from "../../shell/address.ts";
import { InBuilding, useBuildingNames, useScope } from "../../shell/scope.tsx";
import { asksForEncoding, EncodingQuestion } from "../../tables/encoding-question.tsx";
import { toImportReport } from "../../tables/import-report.ts";
import { translateReason } from "../../tables/reasons.ts";
import { t as tableTexts } from "../../tables/words.ts";
import { ActionButton } from "../../ui/button.tsx";
import { ControlledSelect } from "../../ui/choice.tsx";
import { Field } from "../../ui/fields.tsx";
import { Form } from "../../ui/form.tsx";
import { Loading } from "../../ui/loaded.tsx";
import { Badge, Card } from "../../ui/page.tsx";
import { ErrorAlert } from "../../ui/problem.tsx";
import { showToast } from "../../ui/toast.tsx";
import { useSettings } from "../money-page.tsx";
import { t as moneyTexts } from "../words.ts";
import { MAX_FILE_NAME_LENGTH, Preview } from "./preview.tsx";
import { explain } from "./words.ts";

const t = texts("money/statements");

/** The state of the upload for one bank account in one file. */
interface AccountUpload {
  key: string;
  file: File;
  /** The user's answer, if the file is not in UTF-8. */
  encoding?: string | undefined;
  /** The bank account, as it is written in the file. */
  account?: string;
  /** True if the user needn't choose a building, because the server has looked up the account or rejected the file. */
  isLocated?: boolean;
  buildingId?: string;
  preview?: BankStatement;
  error?: unknown;
  isBooked?: boolean;
}

const uploadStatement = (
  { key, file, encoding, buildingId = "" }: AccountUpload,
  dryRun: boolean,
): Promise<BankStatement> =>
  api.post("/buildings/{id}/statements", {
    path: { id: buildingId },
    file,
    part: key,
    query: {
      dryRun,
      name: file.name.slice(-MAX_FILE_NAME_LENGTH),
      ...(encoding && { encoding }),
    },
  });

const loadPreview = (entry: AccountUpload): Promise<AccountUpload> =>
  uploadStatement(entry, true).then(
    (preview) => ({ ...entry, preview }),
    (error: unknown) => ({ ...entry, error }),
  );

async function* locateAccounts(
  source: Pick<AccountUpload, "key" | "file" | "encoding">,
): AsyncGenerator<AccountUpload> {
  const { key, file, encoding } = source;
  try {
    const { accounts } = await api.post("/statements/locate", {
      file,
      query: encoding ? { encoding } : {},
    });
    if (accounts.length === 0) yield source;
    // A file may write the same account in two ways, so accounts that belong to the same buildings are merged.
    const distinctAccounts = new Map(
      accounts.map((match) => [match.buildingIds.join() || match.account, match]),
    );
    for (const { account, buildingIds } of distinctAccounts.values()) {
      const entry = { ...source, key: `${key} ${account}`, account, isLocated: true };
      if (buildingIds.length === 0) yield entry;
      // If several buildings share the bank account, each gets an entry and books only its own payers' money.
      for (const buildingId of buildingIds)
        yield await loadPreview({ ...entry, key: `${key} ${buildingId}`, buildingId });
    }
  } catch (error) {
    // A spreadsheet whose layout is still unknown is not an error. The user chooses its building, where its columns can
    // be assigned.
    const isTable = error instanceof ApiError && error.problem.table;
    yield isTable ? source : { ...source, error, isLocated: true };
  }
}

export function AllStatements(): VNode {
  const { route } = useLocation();
  const { link } = useScope();
  const [entries, setEntries] = useState<AccountUpload[]>([]);
  const readAction = useAction();
  const replaceEntry = (entry: AccountUpload): void =>
    setEntries((previous) =>
      previous.map((existing) => (existing.key === entry.key ? entry : existing)),
    );
  const readyEntries = entries.filter(({ preview, isBooked }) => preview && !isBooked);

  async function readFiles(files: readonly File[]): Promise<void> {
    setEntries([]);
    for (const [index, original] of files.entries()) {
      // The file is copied into memory, so that a later edit on disk can't make the booking differ from the preview.
      const file = new File([await original.arrayBuffer()], original.name, original);
      for await (const entry of locateAccounts({ file, key: String(index) }))
        setEntries((previous) => [...previous, entry]);
    }
  }

  async function readAgain(
    { key, file }: AccountUpload,
    encoding: string,
  ): Promise<void> {
    const newEntries: AccountUpload[] = [];
    for await (const entry of locateAccounts({ key, file, encoding }))
      newEntries.push(entry);
    setEntries((previous) =>
      previous.flatMap((existing) => (existing.key === key ? newEntries : existing)),
    );
  }

  async function chooseBuilding(
    { preview: _, error: __, ...entry }: AccountUpload,
    buildingId: string,
  ): Promise<void> {
    const assignedEntry = { ...entry, buildingId };
    replaceEntry(assignedEntry);
    if (!buildingId) return;
    const previewedEntry = await loadPreview(assignedEntry);
    // Stores the preview, unless the user has chosen another building while it was loading.
    setEntries((previous) =>
      previous.map((existing) =>
        existing === assignedEntry ? previewedEntry : existing,
      ),
    );
  }

  async function bookAll(): Promise<void> {
    let bookedCount = entries.filter(({ isBooked }) => isBooked).length;
    const oldestFirst = readyEntries.toSorted((a, b) =>
      (a.preview?.from ?? "").localeCompare(b.preview?.from ?? ""),
    );
    for (const { error: _, ...entry } of oldestFirst)
      await uploadStatement(entry, false).then(
        () => {
          bookedCount++;
          replaceEntry({ ...entry, isBooked: true });
        },
        (error: unknown) => replaceEntry({ ...entry, error }),
      );
    if (bookedCount < entries.length) return;
    showToast(t.allBooked({ count: bookedCount }));
    route(link("/app/money/transfers"));
  }

  return (
    <div class="page">
      <Card>
        <Field
          name="files"
          label={t.files}
          help={t.help}
          type="file"
          multiple
          disabled={readAction.isBusy}
          onChange={({ currentTarget }) => {
            const files = [...(currentTarget.files ?? [])];
            if (files.length > 0) void readAction.run(() => readFiles(files));
          }}
          // Clears the field, because the browser fires no change event if the same files are chosen again.
          onClick={({ currentTarget }) => {
            currentTarget.value = "";
          }}
        />
      </Card>
      <ErrorAlert error={readAction.error} />
      {entries.map((entry) =>
        asksForEncoding(toImportReport(entry.error)) ? (
          <Card key={entry.key} title={entry.file.name}>
            <p class="alert alert-warning" role="alert">
              {translateReason({ code: "ENCODING_UNKNOWN" })}
            </p>
            <Form
              submit={tableTexts.check}
              onSubmit={({ text }) => readAgain(entry, text("encoding"))}
            >
              <EncodingQuestion file={entry.file} answer={entry.encoding} />
            </Form>
          </Card>
        ) : (
          <UploadCard
            key={entry.key}
            upload={entry}
            onChoose={(buildingId) => chooseBuilding(entry, buildingId)}
          />
        ),
      )}
      {readAction.isBusy && <Loading />}
      {!readAction.isBusy && readyEntries.length > 0 && (
        <ActionButton kind="primary" onClick={bookAll}>
          {t.book({ count: readyEntries.length })}
        </ActionButton>
      )}
    </div>
  );
}

function UploadCard({
  upload,
  onChoose,
}: {
  upload: AccountUpload;
  onChoose: (buildingId: string) => void;
}): VNode {
  const { file, account, buildingId, preview, error, isBooked } = upload;
  const { managedBuildings } = useScope();
  const nameBuilding = useBuildingNames();
  const needsBuilding = !isBooked && !upload.isLocated;
  return (
    <Card title={buildingId ? nameBuilding(buildingId) : file.name}>
      <p class="small text-body-secondary mb-2">
        {[buildingId && file.name, account].filter(Boolean).join(" · ")}{" "}
        {isBooked && <Badge tone="success">{t.booked}</Badge>}
      </p>
      {account && !buildingId && (
        <p class="alert alert-warning mb-0">{t.unknownAccount}</p>
      )}
      {needsBuilding && (
        <div class="mb-2">
          <ControlledSelect
            label={t.whichBuilding}
            value={buildingId ?? ""}
            choices={[
              ["", moneyTexts.choose],
              ...managedBuildings.map(({ id }) => [id, nameBuilding(id)] as const),
            ]}
            onChange={onChoose}
          />
        </div>
      )}
      <ErrorAlert error={error} explain={explain} />
      {buildingId && error ? (
        <a href={inBuilding(buildingId, "/app/money/bank")}>{t.toBuilding}</a>
      ) : null}
      {buildingId && preview && !isBooked && (
        <InBuilding id={buildingId}>
          <Summary statement={preview} buildingId={buildingId} />
        </InBuilding>
      )}
    </Card>
  );
}

/**
 * Shows a statement's preview without the warning about the file's other accounts, because those have their own cards.
 */
function Summary({
  statement,
  buildingId,
}: {
  statement: BankStatement;
  buildingId: string;
}): VNode {
  const currency = useSettings(buildingId).data?.currency ?? null;
  const ownStatement = {
    ...statement,
    ...(statement.reading && { reading: { ...statement.reading, otherAccounts: [] } }),
  };
  return <Preview statement={ownStatement} currency={currency} isBrief />;
}
