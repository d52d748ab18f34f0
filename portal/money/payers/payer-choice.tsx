/**
 * The form field for choosing a payer: a person with a payer account, a person of the building without one, or somebody
 * else.
 */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type PayerAccount, type ResponseBody } from "../../api/api.ts";
import { useAllPages } from "../../api/hooks.ts";
import { useBuilding } from "../../shell/person.ts";
import { type Choices, Field, Select, TextArea } from "../../ui/fields.tsx";
import type { FormValues } from "../../ui/form.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { t as feeTexts } from "../fees/words.ts";
import { joinFlatNames, nameCollator } from "../flats.tsx";
import { t as moneyTexts } from "../words.ts";
import { t } from "./words.ts";

type Household = ResponseBody<"get", "/buildings/{id}/people">["items"][number];

/** Identifies the payer of one option in the select field. The option's value is this object as JSON. */
interface PayerOption {
  accountId?: string;
  residencyId?: string | null;
  unitId?: string;
  name?: string;
}
const toValue = (option: PayerOption): string => JSON.stringify(option);
const SOMEBODY_ELSE = toValue({});

function listPayers(
  accounts: readonly PayerAccount[],
  households: readonly Household[],
): Choices {
  const accountKeys = new Set(
    accounts.flatMap(({ name, unitIds }) => unitIds.map((id) => id + name)),
  );
  return [
    ...accounts.map(
      ({ id, name, address, unitIds }) =>
        [
          toValue({ accountId: id }),
          `${name} · ${joinFlatNames(households.filter(({ unitId }) => unitIds.includes(unitId))) || address}`,
        ] as const,
    ),
    ...households.flatMap(({ unitId, unitName, people }) =>
      people.flatMap(({ name, residencyId }) =>
        name && !accountKeys.has(unitId + name)
          ? [[toValue({ unitId, name, residencyId }), `${name} · ${unitName}`] as const]
          : [],
      ),
    ),
  ].sort((a, b) => nameCollator.compare(a[1], b[1]));
}

export function WithPayers({
  children,
}: {
  children: (payers: Choices) => VNode;
}): VNode {
  const path = { id: useBuilding().id };
  const households = useAllPages("/buildings/{id}/people", { path });
  return (
    <WhenLoaded query={useAllPages("/buildings/{id}/payer-accounts", { path })}>
      {(accounts) => (
        <WhenLoaded query={households}>
          {(flats) => children(listPayers(accounts, flats))}
        </WhenLoaded>
      )}
    </WhenLoaded>
  );
}

export const ContactFields = ({ account }: { account?: PayerAccount }): VNode => (
  <>
    <Field name="name" label={t.name} initial={account?.name} maxLength={200} />
    <TextArea
      rows={3}
      name="address"
      label={t.postalAddress}
      help={account && t.addressHelp}
      initial={account?.address}
      maxLength={300}
    />
    {!account?.payerId && (
      <Field
        name="email"
        type="email"
        label={t.email}
        help={t.emailHelp}
        initial={account?.email ?? undefined}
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
  // The options are fixed at the first render. Submitting may open an account for the chosen payer, which changes
  // `payers`. If the rest of the form were then rejected, the selection would be lost.
  const [choices] = useState(payers);
  const [value, setValue] = useState("");
  return (
    <>
      <Select
        name="payer"
        label={feeTexts.payer}
        choices={[["", moneyTexts.choose], ...choices, [SOMEBODY_ELSE, t.somebodyElse]]}
        initial={accountId && toValue({ accountId })}
        onChange={setValue}
      />
      {/* The fields are hidden instead of removed, because a saved draft of the form is restored only into fields that exist. */}
      <fieldset hidden={value !== SOMEBODY_ELSE} disabled={value !== SOMEBODY_ELSE}>
        <ContactFields />
      </fieldset>
    </>
  );
}

/** Returns the id of the chosen payer's account, and opens the account first if the payer has none. */
export async function openAccount(
  buildingId: string,
  { text, optional }: FormValues,
): Promise<string> {
  const { accountId, residencyId, unitId, name }: PayerOption = JSON.parse(text("payer"));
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
