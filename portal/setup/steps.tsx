import { useQuery } from "@tanstack/preact-query";
import type { ComponentChildren } from "preact";
import { useLocation } from "preact-iso/router";
import { api } from "../api/api.ts";
import type { Loadable } from "../api/hooks.ts";
import { groupInFours } from "../invoices/parts.tsx";
import { texts } from "../language/texts.ts";
import { NewPlan } from "../money/fees/plan-forms.tsx";
import { PrintCodes, PrintPersonalCodes } from "../people/codes.tsx";
import { AddFlat } from "../people/flat-forms.tsx";
import { InviteStaff } from "../people/invite-staff.tsx";
import { InviteAll } from "../people/joining.tsx";
import { t as people } from "../people/words.ts";
import { isAdmin, useBuilding, usePerson } from "../shell/person.ts";
import { installed } from "../shell/services.ts";
import { BankAccount } from "./bank-account.tsx";

const t = texts("setup");

export interface Step {
  name: "building" | "manager" | "flats" | "bank" | "fees" | "invitations";
  /** A summary of what has been set up. It is empty or false while the step isn't done. */
  result: string | false;
  /** The URL of the view in which these settings can be changed later. */
  href: string;
  help?: string;
  actions?: ComponentChildren;
  /** Buttons for optional work that remains after the step counts as done. */
  followUp?: ComponentChildren;
}

async function loadBilling(id: string) {
  const [settings, plans] = await Promise.all([
    api.get("/buildings/{id}/billing", { path: { id } }),
    api.get("/buildings/{id}/charge-plans", { path: { id } }),
  ]);
  return { settings, plans: plans.items };
}
type BillingData = Awaited<ReturnType<typeof loadBilling>>;

async function loadProgress(id: string) {
  const [path, query] = [{ id }, { limit: 100 }];
  const [staff, invited, { totals }, money] = await Promise.all([
    api.get("/buildings/{id}/staff", { path, query }),
    api.get("/buildings/{id}/staff-invitations", { path, query }),
    api.get("/buildings/{id}/people", { path, query: { limit: 1 } }),
    installed.billing && loadBilling(id),
  ]);
  return {
    managers: staff.items.filter(({ roles }) => roles.includes("manager")),
    invited: invited.items.filter(({ role }) => role === "manager"),
    totals,
    money,
  };
}
type Progress = Awaited<ReturnType<typeof loadProgress>>;

export function useSteps(): Loadable<Step[]> {
  const { id, address } = useBuilding();
  const { me } = usePerson();
  const { step } = useLocation().query;
  const { data, error, refetch } = useQuery({
    queryKey: ["setup", id],
    queryFn: () => loadProgress(id),
  });
  const steps: Step[] | undefined = data && [
    { name: "building", result: address, href: "/app/buildings" },
    describeManager(data, step !== undefined || !isAdmin(me)),
    describeFlats(data),
    ...(data.money ? [describeBank(data.money), describeFees(data.money)] : []),
    describeInvitations(data, id),
  ];
  return { data: steps, error, refetch };
}

/**
 * Describes the step of inviting a manager. The building's creator is already its manager, so the step also counts as
 * done if the user moves on without inviting anybody.
 */
const describeManager = (
  { managers, invited, totals }: Progress,
  hasMovedOn: boolean,
): Step => ({
  name: "manager",
  result:
    (managers.length + invited.length > 1 || totals.units > 0 || hasMovedOn) &&
    [
      ...managers.map(({ displayName }) => displayName),
      ...invited.map(({ email }) => t.isInvited({ email })),
    ].join(", "),
  href: "/app/people/staff",
  help: t.managerHelp({ hasFees: installed.billing }),
  actions: <InviteStaff as="manager" openerKind="primary" />,
});

const describeFlats = ({ totals: { units } }: Progress): Step => ({
  name: "flats",
  result: units > 0 && t.flatCount({ count: units }),
  href: "/app/people",
  help: t.flatsHelp,
  actions: (
    <>
      <a class="btn btn-primary" href="/app/people/import?from=setup">
        {people.import}
      </a>
      <AddFlat />
    </>
  ),
});

const describeBank = ({ settings }: BillingData): Step => ({
  name: "bank",
  result:
    !!settings.ownerName &&
    !!settings.country &&
    !!settings.currency &&
    groupInFours(settings.iban ?? ""),
  href: "/app/money/settings",
  help: t.bankHelp,
  actions: <BankAccount settings={settings} />,
});

const describeFees = ({ plans, settings: { currency } }: BillingData): Step => ({
  name: "fees",
  result: plans.map(({ name }) => name).join(", "),
  href: "/app/money/fees",
  help: currency ? t.feesHelp : t.bankFirst,
  actions: currency ? (
    <NewPlan currency={currency} staysOnPage />
  ) : (
    <a class="btn btn-primary" href="/app/setup?step=bank">
      {t.enterBank}
    </a>
  ),
});

function describeInvitations({ totals }: Progress, buildingId: string): Step {
  const { invited, joined, toInvite, units, withoutEmail } = totals;
  const printCodes =
    withoutEmail > 0 ? (
      <PrintPersonalCodes buildingId={buildingId} />
    ) : (
      <PrintCodes buildingId={buildingId} help={people.codesHelp} />
    );
  return {
    name: "invitations",
    result:
      toInvite === 0 &&
      invited + joined > 0 &&
      t.invitedCount({ invited, joined, withoutEmail }),
    href: "/app/people",
    help: toInvite > 0 ? t.invitationsHelp : t.noAddresses,
    actions: (
      <>
        {toInvite > 0 ? (
          <InviteAll buildingId={buildingId} totals={totals} />
        ) : (
          <a class="btn btn-primary" href="/app/people">
            {t.toFlats}
          </a>
        )}
        {units > 0 && printCodes}
      </>
    ),
    followUp: withoutEmail > 0 && printCodes,
  };
}
