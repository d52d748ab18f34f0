/** Counts each entry once, however many statements of one file tell of it. Pure. */

import { createHash } from "node:crypto";
import type { Booking, Entry, Message, Statement } from "./credit.ts";
import { findRespelled } from "./twins.ts";

export interface Keyed extends Entry {
  /** The same in every file: a fingerprint, and a count that keeps identical payments of one day apart. */
  key: string;
  message: Message;
  /** `id` is the same in all payments of a batch: the key of the first. */
  booking: Booking & { id: string };
}

const fingerprint = (parts: readonly unknown[]): string =>
  createHash("sha256").update(JSON.stringify(parts)).digest("base64url");

/** Statements that follow each other. An entry that is in two of them is two payments. */
interface Run {
  lastDay: string;
  counts: Map<string, number>;
  keyed: Keyed[];
}

/** An entry's fingerprint has no sign and no status, so the key of anything but a booked credit begins with them. */
const prefixOf = ({ amount, pending }: Entry): string =>
  (pending ? "pending " : "") + (amount < 0 ? "debit " : "");

/** @returns a function that is given the statements in their order, and answers with the run of each */
function runFinder(): (statement: Statement) => Run {
  /** By what a statement that follows would begin with. */
  const open = new Map<string, Run>();
  return ({ message, entries, balances, continues }) => {
    const days = entries
      .flatMap(({ day, pending }) => (day && !pending ? [day] : []))
      .sort();
    const start = `${message} ${balances?.opening}`;
    const before = balances || continues ? open.get(start) : undefined;
    const follows = before && (days[0] ?? before.lastDay) >= before.lastDay;
    const run: Run = follows ? before : { lastDay: "", counts: new Map(), keyed: [] };
    run.lastDay = days.at(-1) ?? run.lastDay;
    if (follows) open.delete(start);
    open.set(`${message} ${balances?.closing}`, run);
    return run;
  };
}

/** @param statements of one account, in the file's order @returns the entries of each run */
function listRuns(statements: readonly Statement[]): Keyed[][] {
  const runs = new Set<Keyed[]>();
  const seen = new Set<string>();
  const runOf = runFinder();
  for (const statement of statements) {
    const { message, entries, balances } = statement;
    const prints = entries.map((entry) => prefixOf(entry) + fingerprint(entry.identity));
    // A copy of a statement that ends at its opening balance would seem to follow it.
    const whole = fingerprint([message, balances, prints]);
    if (balances && seen.has(whole)) continue;
    seen.add(whole);
    const { counts, keyed } = runOf(statement);
    runs.add(keyed);
    const ids = new Map<Booking, string>();
    entries.forEach((entry, index) => {
      const print = prints[index] ?? "";
      const count = (counts.get(print) ?? 0) + 1;
      counts.set(print, count);
      const key = `${print}/${count}`;
      const id = ids.get(entry.booking) ?? key;
      ids.set(entry.booking, id);
      keyed.push({ ...entry, key, message, booking: { ...entry.booking, id } });
    });
  }
  return [...runs];
}

/** Bounds the work for thousands of statements with the same day and amount. */
const SPARE_CANDIDATES = 20;

const describeMoney = ({ message, day, amount }: Keyed): string =>
  `${message} ${day} ${amount}`;

/** Leaves out what an earlier run has, in the same or another spelling. */
export async function entriesOnce(statements: readonly Statement[]): Promise<Keyed[]> {
  const once = new Map<string, Keyed>();
  const byMoney = new Map<string, Keyed[]>();
  for (const run of listRuns(statements)) {
    const own = new Set(run.map(({ key }) => key));
    const unknown = run.filter(({ key }) => !once.has(key));
    const candidates = [...Map.groupBy(unknown, describeMoney).keys()]
      .flatMap((money) => byMoney.get(money)?.slice(-run.length - SPARE_CANDIDATES) ?? [])
      .filter(({ key }) => !own.has(key));
    const respelled = await findRespelled(
      unknown.filter(({ pending }) => !pending),
      candidates,
      new Set(),
    );
    for (const entry of unknown.filter(({ key }) => !respelled.has(key))) {
      once.set(entry.key, entry);
      if (entry.pending) continue;
      const alike = byMoney.get(describeMoney(entry)) ?? [];
      alike.push(entry);
      byMoney.set(describeMoney(entry), alike);
    }
  }
  return [...once.values()];
}
