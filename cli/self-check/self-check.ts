/**
 * The self-check, with which `residents start` monitors a production server. It e-mails the administrators when a fault
 * begins or ends, and stores the current faults for the portal. It needs no Moleculer node and keeps its state in a
 * file, so it also works while MongoDB is down. If there are several machines, each checks itself, and one of them (the
 * leader) also runs the cluster-wide checks.
 */
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { MongoClient } from "mongodb";
import { MINUTE_MS, withTimeout } from "#backbone/basics";
import { loadMongoTlsFiles } from "#backbone/support";
import { formatLogMessage } from "#shared/node/log";
import { users } from "../../services/iam/repository.ts";
import {
  describeFault,
  type Fault,
  mayLead,
  recordSelfCheck,
} from "../../services/ops/self-check.ts";
import type { Databases } from "../installation/transaction.ts";
import { fetchReadiness, type HealthUrls } from "../supervisor/readiness.ts";
import { describeFailure, warn } from "../terminal/say.ts";
import {
  createChecks,
  isClusterWide,
  type SelfCheckOptions,
  toMailFault,
} from "./checks.ts";
import { type Administrator, mailFaultChanges } from "./mail.ts";
import {
  type CheckResults,
  findUnreportedChanges,
  listActiveFaults,
  markReported,
  type TrackedFault,
  trackFaults,
} from "./tracking.ts";

export const STATE_FILE = "self-check.json";

const CHECK_INTERVAL_MS = 30_000;
const CHECK_TIMEOUT_MS = 20_000;
const MONGO_TIMEOUT_MS = 5_000;
const MAIL_RETRY_MS = 10 * MINUTE_MS;

interface State {
  tracked: TrackedFault[];
  administrators: Administrator[];
  /**
   * The time and the error of the last failed attempt to e-mail the administrators. It is set while that e-mail waits
   * for its retry.
   */
  unsent?: { at: number; fault: Fault } | undefined;
}

export interface Endpoints extends HealthUrls {
  /** The URL of MongoDB. It is undefined while MongoDB and RabbitMQ are still starting. */
  mongoUrl?: string;
}

export class SelfCheck {
  readonly #options: SelfCheckOptions;
  readonly #checks: ReturnType<typeof createChecks>;
  readonly #file: string;
  readonly #state: State;
  #savedJson = "";
  #isStopped = false;
  /**
   * Whether this machine runs the cluster-wide checks. The leader is chosen through MongoDB, so the value stays
   * unchanged while MongoDB is down.
   */
  #isLeader = true;
  #client: Promise<MongoClient> | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(options: SelfCheckOptions) {
    this.#options = options;
    this.#checks = createChecks(options);
    this.#file = join(options.dataDir, STATE_FILE);
    this.#state = readState(this.#file);
  }

  /**
   * Runs the checks every 30 seconds until `stop` is called.
   * @param endpoints is read again for each run, so the caller can add URLs later
   */
  start(endpoints: Endpoints): void {
    this.#timer = setTimeout(async () => {
      await this.check(endpoints).catch((error: unknown) =>
        warn(`The self-check has failed: ${describeFailure(error)}`),
      );
      if (!this.#isStopped) this.#timer?.refresh();
    }, CHECK_INTERVAL_MS).unref();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#isStopped = true;
    this.#client?.then((client) => client.close()).catch(() => {});
  }

  /** Runs all checks once, e-mails the administrators about any changes, and stores the faults for the portal. */
  async check({ url, nodeUrls, mongoUrl }: Endpoints, now = Date.now()): Promise<void> {
    const connect = () => this.#connect(mongoUrl);
    const health = url ? await fetchReadiness(url) : undefined;
    const context = { url, nodeUrls, health, connect, now };
    const results: Record<string, Fault[]> = {};
    const failures: Fault[] = [];
    const runStep = (name: string, work: () => Promise<unknown>) =>
      withTimeout(CHECK_TIMEOUT_MS, work(), () => new Error("No answer in time")).catch(
        (error) =>
          failures.push({
            code: "check_failed",
            subject: name,
            detail: describeError(error),
          }),
      );
    // Only a machine with a gateway can become the leader, because the cluster-wide checks need the gateway's health
    // report.
    if (url)
      await runStep("leader", async () => this.#updateLeadership(await connect(), now));
    else this.#isLeader = false;
    const runsHere = (check: string): boolean => this.#isLeader || !isClusterWide(check);
    this.#state.tracked = this.#state.tracked.filter(({ check }) => runsHere(check));
    await Promise.all([
      runStep("administrators", async () => {
        this.#state.administrators = await listAdministrators(await connect());
      }),
      ...Object.entries(this.#checks).map(([name, check]) =>
        runStep(name, async () => {
          const faults = runsHere(name) && (await check(context));
          if (faults) results[name] = faults;
        }),
      ),
    ]);
    if (this.#isStopped) return;
    // Checks that threw or timed out are reported as faults only while Residents is ready. Otherwise the outage
    // explains their failure.
    if (health?.status === "ready") results.itself = failures;
    this.#track(results, now);
    await this.#notifyAdministrators(now);
    await runStep("portal", async () => this.#storeFaults(await connect(), now));
  }

  /**
   * Records a failed start as a fault, and e-mails the administrators when that is due. systemd repeats a failing start
   * every ten seconds, so the e-mail is sent only if the state file is writable and can record that it was sent.
   */
  async reportFailedStart(error: unknown, now = Date.now()): Promise<void> {
    const fault: Fault = { code: "not_ready", subject: "", detail: describeError(error) };
    this.#track({ service: [fault] }, now);
    if (this.#save()) await this.#notifyAdministrators(now);
  }

  async #updateLeadership({ client, prefix }: Databases, now: number): Promise<void> {
    const db = client.db(`${prefix}_ops`);
    this.#isLeader = await mayLead(db, this.#options.machine, new Date(now));
  }

  #track(results: CheckResults, now: number): void {
    const addMachine = (fault: Fault): Fault => ({
      ...fault,
      subject: [this.#options.machine, fault.subject].filter(Boolean).join(": "),
    });
    const resultEntries = Object.entries(results).map(([check, faults]) => [
      check,
      isClusterWide(check) ? faults : faults.map(addMachine),
    ]);
    this.#state.tracked = trackFaults(
      this.#state.tracked,
      Object.fromEntries(resultEntries),
      now,
    );
  }

  async #notifyAdministrators(now: number): Promise<void> {
    const state = this.#state;
    const { env } = this.#options;
    const changes = findUnreportedChanges(state.tracked, now);
    if (changes.newFaults.length + changes.endedFaults.length === 0)
      state.unsent = undefined;
    else if (!state.unsent || now - state.unsent.at >= MAIL_RETRY_MS)
      try {
        for (const { fault } of changes.newFaults)
          warn(`self-check: ${describeFault(fault, "en").message} ${fault.detail ?? ""}`);
        if (env.SMTP_URL) await mailFaultChanges(env, state.administrators, changes);
        state.tracked = markReported(state.tracked, changes);
        state.unsent = undefined;
      } catch (error) {
        warn(`self-check: no administrator could be mailed (${describeError(error)})`);
        state.unsent = { at: now, fault: toMailFault(error) };
      }
    this.#save();
  }

  #storeFaults({ client, prefix }: Databases, now: number): Promise<void> {
    const { tracked, unsent } = this.#state;
    const faults = listActiveFaults(tracked, now).map(({ fault, since }) => ({
      ...fault,
      since: new Date(since),
    }));
    if (unsent && !faults.some(({ code }) => code === unsent.fault.code))
      faults.push({ ...unsent.fault, since: new Date(unsent.at) });
    const { machine } = this.#options;
    const result = { at: new Date(now), faults, ...(machine && { machine }) };
    return recordSelfCheck(client.db(`${prefix}_ops`), result, this.#isLeader);
  }

  /**
   * Returns the shared MongoDB client, and connects on first use. A client whose first connection has failed stays
   * closed, so it is discarded and the next call creates a new one.
   */
  async #connect(url: string | undefined): Promise<Databases> {
    if (!url) throw new Error("MongoDB has not been started yet.");
    const options = {
      appName: "self-check",
      socketTimeoutMS: CHECK_TIMEOUT_MS,
      ...loadMongoTlsFiles(url),
    };
    this.#client ??= MongoClient.connect(url, {
      serverSelectionTimeoutMS: MONGO_TIMEOUT_MS,
      ...options,
    }).catch((error: unknown) => {
      this.#client = undefined;
      throw error;
    });
    return { client: await this.#client, prefix: this.#options.env.DB_PREFIX };
  }

  /**
   * Writes the state file if the state has changed. Returns false instead of throwing if that fails, because a full
   * disk must not stop the check that reports it.
   */
  #save(): boolean {
    const text = JSON.stringify(this.#state);
    if (text === this.#savedJson) return true;
    try {
      writeFileSync(`${this.#file}.new`, text, { mode: 0o600, flush: true });
      renameSync(`${this.#file}.new`, this.#file);
      this.#savedJson = text;
      return true;
    } catch {
      return false;
    }
  }
}

/** Returns the error's message, with the passwords in any URLs removed. */
const describeError = (error: unknown): string =>
  formatLogMessage([describeFailure(error)]);

function readState(file: string): State {
  try {
    const state = JSON.parse(readFileSync(file, "utf8")) as State;
    // Releases before 1.5.0 stored a full backup disk under the check "backup", so such an entry is moved to the check
    // "backup disk".
    for (const entry of state.tracked)
      if (entry.check === "backup" && entry.fault.code === "disk_low")
        entry.check = "backup disk";
    if (Array.isArray(state.tracked) && Array.isArray(state.administrators)) return state;
  } catch {
    // The file is missing at the first start, or is damaged. The state then starts empty, so existing faults are
    // reported again.
  }
  return { tracked: [], administrators: [] };
}

const listAdministrators = ({ client, prefix }: Databases): Promise<Administrator[]> =>
  users(client.db(`${prefix}_iam`))
    .find({ "roles.role": "admin" })
    .project<Administrator>({ _id: 0, email: 1, locale: 1 })
    .toArray();
