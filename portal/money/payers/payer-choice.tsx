/** Chooses who pays: somebody with an account, a person of the building who has none yet, or anybody else. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { type Answer, api, type PayerAccount } from "../../api/api.ts";
import { useAll } from "../../api/hooks.ts";
import { useBuilding } from "../../shell/person.ts";
import { type Choices, Field, Select, TextArea } from "../../ui/fields.tsx";
import type { Values } from "../../ui/form.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { t as fees } from "../fees/words.ts";
import { byName, listNames } from "../flats.tsx";
import { t as all } from "../words.ts";
import { t } from "./words.ts";

type Household = Answer<"get", "/buildings/{id}/people">["items"][number];

/** An option's value, as JSON. */
interface Chosen {
  accountId?: string;
  residencyId?: string | null;
  unitId?: string;
  name?: string;
}
const toValue = (chosen: Chosen): string => JSON.stringify(chosen);
const OTHER = toValue({});

function listPayers(
  accounts: readonly PayerAccount[],
  households: readonly Household[],
): Choices {
  const known = new Set(
    accounts.flatMap(({ name, unitIds }) => unitIds.map((id) => id + name)),
  );
  return [
    ...accounts.map(
      ({ id, name, address, unitIds }) =>
        [
          toValue({ accountId: id }),
          `${name} · ${listNames(households.filter(({ unitId }) => unitIds.includes(unitId))) || address}`,
        ] as const,
    ),
    ...households.flatMap(({ unitId, unitName, people }) =>
      people.flatMap(({ name, residencyId }) =>
        name && !known.has(unitId + name)
          ? [[toValue({ unitId, name, residencyId }), `${name} · ${unitName}`] as const]
          : [],
      ),
    ),
  ].sort((a, b) => byName.compare(a[1], b[1]));
}

export function WithPayers({
  children,
}: {
  children: (payers: Choices) => VNode;
}): VNode {
  const path = { id: useBuilding().id };
  const households = useAll("/buildings/{id}/people", { path });
  return (
    <Loaded from={useAll("/buildings/{id}/payer-accounts", { path })}>
      {(accounts) => (
        <Loaded from={households}>
          {(flats) => children(listPayers(accounts, flats))}
        </Loaded>
      )}
    </Loaded>
  );
}

export const ContactFields = ({ of }: { of?: PayerAccount }): VNode => (
  <>
    <Field name="name" label={t.name} initial={of?.name} maxLength={200} />
    <TextArea
      rows={3}
      name="address"
      label={t.postalAddress}
      help={of && t.addressHelp}
      initial={of?.address}
      maxLength={300}
    />
    {!of?.payerId && (
      <Field
        name="email"
        type="email"
        label={t.email}
        help={t.emailHelp}
        initial={of?.email ?? undefined}
        optional
      />
    )}
  </>
);

export function PayerChoice({
  payers,
  accountId,
}: {
  payers: Choices;
  accountId?: string | undefined;
}): VNode {
  // The choice stays when its account is opened and the rest of the form is refused.
  const [choices] = useState(payers);
  const [value, setValue] = useState("");
  return (
    <>
      <Select
        name="payer"
        label={fees.payer}
        choices={[["", all.choose], ...choices, [OTHER, t.somebodyElse]]}
        initial={accountId && toValue({ accountId })}
        onChange={setValue}
      />
      {/* A draft is restored only into fields that exist. */}
      <fieldset hidden={value !== OTHER} disabled={value !== OTHER}>
        <ContactFields />
      </fieldset>
    </>
  );
}

/** @returns the id of the chosen payer's account, which is opened if there is none */
export async function openAccount(
  buildingId: string,
  { text, optional }: Values,
): Promise<string> {
  const { accountId, residencyId, unitId, name }: Chosen = JSON.parse(text("payer"));
  if (accountId) return accountId;
  const login = residencyId
    ? await api.get("/residencies/{id}", { path: { id: residencyId } })
    : undefined;
  const body = {
    unitId,
    payerId: login?.userId,
    name: name ?? text("name"),
    address: optional("address"),
    email: optional("email"),
  };
  return (
    await api.post("/buildings/{id}/payer-accounts", { path: { id: buildingId }, body })
  ).id;
}
