/** The bank's files for all accounts at once. Each finds its buildings, and is tried before it is booked. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type BankStatement } from "../../api/api.ts";
import { useAction } from "../../api/hooks.ts";
import { ApiError } from "../../api/problem.ts";
import { texts } from "../../language/texts.ts";
import { inBuilding } from "../../shell/address.ts";
import { InBuilding, useBuildingNames, useScope } from "../../shell/scope.tsx";
import { ActionButton } from "../../ui/button.tsx";
import { Choice } from "../../ui/choice.tsx";
import { Field } from "../../ui/fields.tsx";
import { Loading } from "../../ui/loaded.tsx";
import { Badge, Card } from "../../ui/page.tsx";
import { Problem } from "../../ui/problem.tsx";
import { tell } from "../../ui/toast.tsx";
import { useSettings } from "../frame.tsx";
import { t as all } from "../words.ts";
import { LONGEST_NAME, Preview } from "./preview.tsx";
import { explain } from "./words.ts";

const t = texts("money/statements");

/** One account of one file. */
interface Entry {
  key: string;
  file: File;
  /** As the file names it. */
  account?: string;
  /** There is no building to choose. */
  isLocated?: boolean;
  buildingId?: string;
  preview?: BankStatement;
  error?: unknown;
  isBooked?: boolean;
}

const send = (
  { file, buildingId = "" }: Entry,
  dryRun: boolean,
): Promise<BankStatement> =>
  api.post("/buildings/{id}/statements", {
    path: { id: buildingId },
    file,
    query: { dryRun, name: file.name.slice(-LONGEST_NAME) },
  });

const tryOut = (entry: Entry): Promise<Entry> =>
  send(entry, true).then(
    (preview) => ({ ...entry, preview }),
    (error: unknown) => ({ ...entry, error }),
  );

async function* locate(file: File, key: string): AsyncGenerator<Entry> {
  try {
    const { accounts } = await api.post("/statements/locate", { file });
    if (accounts.length === 0) yield { key, file };
    // A file may write one account in two ways.
    const distinct = new Map(
      accounts.map((one) => [one.buildingIds.join() || one.account, one]),
    );
    for (const { account, buildingIds } of distinct.values()) {
      const entry = { key: `${key} ${account}`, file, account, isLocated: true };
      if (buildingIds.length === 0) yield entry;
      // Buildings that share the account each take their own payers' money from the file.
      for (const buildingId of buildingIds)
        yield await tryOut({ ...entry, key: `${key} ${buildingId}`, buildingId });
    }
  } catch (error) {
    // A table may be new, and get its columns in its building.
    const isTable = error instanceof ApiError && error.problem.table;
    yield isTable ? { key, file } : { key, file, error, isLocated: true };
  }
}

export function AllStatements(): VNode {
  const { route } = useLocation();
  const { link } = useScope();
  const [entries, setEntries] = useState<Entry[]>([]);
  const reading = useAction();
  const replace = (entry: Entry): void =>
    setEntries((before) => before.map((one) => (one.key === entry.key ? entry : one)));
  const ready = entries.filter(({ preview, isBooked }) => preview && !isBooked);

  async function read(chosen: readonly File[]): Promise<void> {
    setEntries([]);
    for (const [at, one] of chosen.entries()) {
      // A copy, so that what is booked is what the preview has shown.
      const file = new File([await one.arrayBuffer()], one.name, one);
      for await (const entry of locate(file, String(at)))
        setEntries((before) => [...before, entry]);
    }
  }

  async function choose(
    { preview: _, error: __, ...entry }: Entry,
    buildingId: string,
  ): Promise<void> {
    const chosen = { ...entry, buildingId };
    replace(chosen);
    if (!buildingId) return;
    const tried = await tryOut(chosen);
    // Unless another building has been chosen meanwhile.
    setEntries((before) => before.map((one) => (one === chosen ? tried : one)));
  }

  async function book(): Promise<void> {
    let booked = entries.filter(({ isBooked }) => isBooked).length;
    const oldestFirst = ready.toSorted((a, b) =>
      (a.preview?.from ?? "").localeCompare(b.preview?.from ?? ""),
    );
    for (const { error: _, ...entry } of oldestFirst)
      await send(entry, false).then(
        () => {
          booked++;
          replace({ ...entry, isBooked: true });
        },
        (error: unknown) => replace({ ...entry, error }),
      );
    if (booked < entries.length) return;
    tell(t.allBooked({ count: booked }));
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
          disabled={reading.isBusy}
          onChange={({ currentTarget }) => {
            const chosen = [...(currentTarget.files ?? [])];
            if (chosen.length > 0) void reading.run(() => read(chosen));
          }}
          // Otherwise, choosing the same files again is no change.
          onClick={({ currentTarget }) => {
            currentTarget.value = "";
          }}
        />
      </Card>
      <Problem error={reading.error} />
      {entries.map((entry) => (
        <Located
          key={entry.key}
          of={entry}
          onChoose={(buildingId) => choose(entry, buildingId)}
        />
      ))}
      {reading.isBusy && <Loading />}
      {!reading.isBusy && ready.length > 0 && (
        <ActionButton kind="primary" onClick={book}>
          {t.book({ count: ready.length })}
        </ActionButton>
      )}
    </div>
  );
}

function Located({
  of,
  onChoose,
}: {
  of: Entry;
  onChoose: (buildingId: string) => void;
}): VNode {
  const { file, account, buildingId, preview, error, isBooked } = of;
  const { managed } = useScope();
  const nameBuilding = useBuildingNames();
  const asks = !isBooked && !of.isLocated;
  return (
    <Card title={buildingId ? nameBuilding(buildingId) : file.name}>
      <p class="small text-body-secondary mb-2">
        {[buildingId && file.name, account].filter(Boolean).join(" · ")}{" "}
        {isBooked && <Badge tone="success">{t.booked}</Badge>}
      </p>
      {account && !buildingId && (
        <p class="alert alert-warning mb-0">{t.unknownAccount}</p>
      )}
      {asks && (
        <div class="mb-2">
          <Choice
            label={t.whichBuilding}
            value={buildingId ?? ""}
            choices={[
              ["", all.choose],
              ...managed.map(({ id }) => [id, nameBuilding(id)] as const),
            ]}
            onChange={onChoose}
          />
        </div>
      )}
      <Problem error={error} explain={explain} />
      {buildingId && error ? (
        <a href={inBuilding(buildingId, "/app/money/bank")}>{t.toBuilding}</a>
      ) : null}
      {buildingId && preview && !isBooked && (
        <InBuilding id={buildingId}>
          <Summary of={preview} buildingId={buildingId} />
        </InBuilding>
      )}
    </Card>
  );
}

/** The file's other accounts have cards of their own. */
function Summary({ of, buildingId }: { of: BankStatement; buildingId: string }): VNode {
  const currency = useSettings(buildingId).data?.currency ?? null;
  const own = {
    ...of,
    ...(of.reading && { reading: { ...of.reading, otherAccounts: [] } }),
  };
  return <Preview of={own} currency={currency} isBrief />;
}
