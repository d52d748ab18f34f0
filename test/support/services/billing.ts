/** Sets up the billing service alone, with stubs for the other services. Each test creates its own building. */
import { createHash } from "node:crypto";
import { Readable } from "node:stream";
import { afterEach, expect } from "@jest/globals";
import { composeIBAN } from "ibantools";
import type { CallingOptions } from "moleculer";
import { newId } from "#backbone/basics";
import { findDailyFaults } from "#harness/daily-books";
import { findAccountFaults, loadLedgerAccounts } from "#harness/payer-accounts";
import type { ParamsOf, ResultOf } from "#shared/contract";
import type { DomainMigration } from "#shared/domain/parts";
import schema from "../../../services/billing/billing.service.ts";
import { camt, type Entry } from "../camt.ts";
import { migrate } from "../fixtures/migrate.ts";
import { newActor } from "./actors.ts";
import { startAtNoon } from "./billing-days.ts";
import { type ServiceOptions, setUpService } from "./service.ts";

type Occupancy = ResultOf<"residency.occupancy">;

const ELM = { name: "Elm", address: "1 Elm Street", timeZone: "Europe/Berlin" };

const listAsBought = ({ payments }: ParamsOf<"booking.listPaymentUses">) => ({
  uses: payments.map(({ paymentId }) => ({
    paymentId,
    bought: "yes" as const,
    isFinal: true,
  })),
});

/**
 * Starts billing. After each test, it checks that the payer accounts agree with the ledger, and the ledger with the
 * statements, on every day.
 */
export async function setUpBilling(options: ServiceOptions = {}) {
  const houses = new Map<string, Occupancy>();
  /** The user accounts that the iam stub knows, by user id. */
  const users = new Map<string, { displayName: string; email: string | null }>();
  const billing = await setUpService(schema, {
    ...options,
    answers: {
      "iam.userExists": ({ userId }) => ({
        exists: users.has(userId),
        displayName: "",
        email: null,
        ...users.get(userId),
      }),
      "iam.people": ({ userIds }) => ({
        people: userIds.map((userId) => ({
          userId,
          displayName: "Mara Manager",
          email: "mara@example.com",
          phone: "+493023125000",
        })),
      }),
      "residency.placeNames": ({ unitIds = [] }) => ({
        names: [...houses.values()]
          .flatMap(({ units }) => units)
          .filter(({ id }) => unitIds.includes(id))
          .map(({ id, name }) => ({ id, name, version: 1 })),
      }),
      "booking.listPaymentUses": listAsBought,
      "marketplace.listPaymentUses": listAsBought,
      "iam.hasRole": { allowed: false },
      "residency.addressOf": ELM,
      "residency.buildingIds": { ids: [], retiredIds: [] },
      "residency.occupancy": ({ buildingId }) =>
        houses.get(buildingId) ?? { units: [], people: [] },
      "residency.everResident": ({ userIds }) => ({
        userIds: userIds.filter((id) => users.has(id)),
      }),
      "residency.listedAddresses": { people: [] },
      "residency.listedAs": { entries: [] },
      ...options.answers,
    },
  });
  const day = await startAtNoon(billing.clock);
  afterEach(async () => {
    const books = await loadLedgerAccounts(billing.db);
    expect([...findAccountFaults(books), ...findDailyFaults(books)]).toEqual([]);
  });

  async function openHouse() {
    const id = newId();
    const manager = newActor("manager", id);
    const asManager = billing.as(manager);
    const occupancy: Occupancy = { units: [], people: [] };
    houses.set(id, occupancy);
    const bban = `37040044${String(houses.size).padStart(10, "0")}`;
    const iban = composeIBAN({ countryCode: "DE", bban }) ?? "";
    await billing.deliver("building.created", {
      ...ELM,
      buildingId: id,
      managerId: manager.userId,
    });
    await asManager("billing.updateBillingSettings", {
      id,
      currency: "EUR",
      country: "DE",
      iban,
    });
    return {
      id,
      iban,
      manager,
      asManager,
      /** The flats and occupants that the residency stub returns for this building. A test may change them. */
      occupancy,
      /**
       * Adds a flat. Its owner has no user account, unless `owner` gives one.
       * @returns the flat's id
       */
      addUnit(name: string, owner: Partial<Occupancy["people"][number]>): string {
        const unitId = newId();
        occupancy.units.push({ id: unitId, name, share: null });
        occupancy.people.push({
          unitId,
          userId: null,
          name: null,
          relation: "owner",
          from: null,
          to: null,
          since: "2020-01-01T00:00:00.000Z",
          until: null,
          ...owner,
        });
        return unitId;
      },
      /** Issues an invoice. */
      async charge(
        unitPrice: number,
        name = "Ida Test",
        overrides: Partial<ParamsOf<"billing.createInvoice">> = {},
      ) {
        const draft = await asManager("billing.createInvoice", {
          buildingId: id,
          buyer: { name, address: ELM.address },
          lines: [{ text: "Fee", unitPrice }],
          ...overrides,
        });
        return asManager("billing.issueInvoice", { id: draft.id });
      },
      /** Imports a bank file, or a CAMT statement with these entries. */
      upload(
        file: Entry[] | string | Buffer,
        overrides: Partial<ParamsOf<"billing.importStatement">> = {},
      ) {
        const bytes = Buffer.from(Array.isArray(file) ? camt(file, iban) : file);
        const sha256 = createHash("sha256").update(bytes).digest("hex");
        const callOptions = { stream: Readable.from([bytes]) } as CallingOptions;
        return asManager(
          "billing.importStatement",
          { id, name: "statement.xml", sha256, ...overrides },
          callOptions,
        );
      },
      /** Returns the ledger's non-zero balances, summed by kind of account, such as `bank`. */
      async balances(date?: string): Promise<Record<string, number>> {
        const { lines } = await asManager("billing.buildingBalances", {
          id,
          ...(date && { date }),
        });
        const sums = new Map<string, number>();
        for (const { account, balance } of lines) {
          const [kind = ""] = account.split(":");
          sums.set(kind, (sums.get(kind) ?? 0) + balance);
        }
        return Object.fromEntries([...sums].filter(([, sum]) => sum !== 0));
      },
    };
  }
  /** Runs a migration twice, as an upgrade does. */
  async function upgrade(migration: DomainMigration<"billing">): Promise<void> {
    for (let run = 0; run < 2; run++)
      await migrate(billing.broker.backbone, "billing", migration);
  }
  return { ...billing, day, users, openHouse, upgrade };
}
