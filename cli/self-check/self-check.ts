/**
 * The supervisor checks its server, mails the administrators a new fault and its end, and stores the faults for the
 * portal. It needs no node for that, and keeps what it knows in a file, so it also works while MongoDB is down.
 * Each of several machines checks itself, and one of them, the leader, also checks what they share.
 */
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { MongoClient } from "mongodb";
import { inTime, MINUTE_MS } from "#backbone/basics";
import { mongoFilesOf } from "#backbone/support";
import { textOf } from "#shared/node/log";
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
import { createChecks, isShared, type Server, toMailFault } from "./checks.ts";
import { type Administrator, mailNews } from "./mail.ts";
import {
  findNews,
  listPresent,
  markTold,
  type Results,
  type Tracked,
  track,
} from "./tracking.ts";

export const STATE_FILE = "self-check.json";

const ROUND_MS = 30_000;
const CHECK_MS = 20_000;
const MONGO_MS = 5_000;
const MAIL_AGAIN_MS = 10 * MINUTE_MS;

interface State {
  tracked: Tracked[];
  administrators: Administrator[];
  /** While news wait for the mail server. */
  unsent?: { at: number; fault: Fault } | undefined;
}

export interface Running extends HealthUrls {
  /** undefined: the start still waits for the servers. */
  mongoUrl?: string;
}

export class SelfCheck {
  readonly #server: Server;
  readonly #checks: ReturnType<typeof createChecks>;
  readonly #file: string;
  readonly #state: State;
  #saved = "";
  #isStopped = false;
  /** While MongoDB does not answer, it stays as it was. */
  #isLeader = true;
  #client: Promise<MongoClient> | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(server: Server) {
    this.#server = server;
    this.#checks = createChecks(server);
    this.#file = join(server.dataDir, STATE_FILE);
    this.#state = readState(this.#file);
  }

  /** @param running is read anew in each round */
  start(running: Running): void {
    this.#timer = setTimeout(async () => {
      await this.check(running).catch((error: unknown) =>
        warn(`The self-check has failed: ${describeFailure(error)}`),
      );
      if (!this.#isStopped) this.#timer?.refresh();
    }, ROUND_MS).unref();
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#isStopped = true;
    this.#client?.then((client) => client.close()).catch(() => {});
  }

  /** One round. */
  async check({ url, nodeUrls, mongoUrl }: Running, now = Date.now()): Promise<void> {
    const connect = () => this.#connect(mongoUrl);
    const health = url ? await fetchReadiness(url) : undefined;
    const round = { url, nodeUrls, health, connect, now };
    const results: Record<string, Fault[]> = {};
    const failures: Fault[] = [];
    const attempt = (name: string, work: () => Promise<unknown>) =>
      inTime(CHECK_MS, work(), () => new Error("No answer in time")).catch((error) =>
        failures.push({
          code: "check_failed",
          subject: name,
          detail: describeError(error),
        }),
      );
    // Only a gateway knows the health of the cluster.
    if (url) await attempt("leader", async () => this.#elect(await connect(), now));
    else this.#isLeader = false;
    const isMine = (check: string): boolean => this.#isLeader || !isShared(check);
    this.#state.tracked = this.#state.tracked.filter(({ check }) => isMine(check));
    await Promise.all([
      attempt("administrators", async () => {
        this.#state.administrators = await listAdministrators(await connect());
      }),
      ...Object.entries(this.#checks).map(([name, check]) =>
        attempt(name, async () => {
          const faults = isMine(name) && (await check(round));
          if (faults) results[name] = faults;
        }),
      ),
    ]);
    if (this.#isStopped) return;
    // While the service is down, that is the reason.
    if (health?.status === "ready") results.itself = failures;
    this.#track(results, now);
    await this.#tell(now);
    await attempt("portal", async () => this.#publish(await connect(), now));
  }

  /** systemd repeats a failing start every ten seconds, so mail goes out only if the file can remember that it has. */
  async reportFailedStart(error: unknown, now = Date.now()): Promise<void> {
    const fault: Fault = { code: "not_ready", subject: "", detail: describeError(error) };
    this.#track({ service: [fault] }, now);
    if (this.#save()) await this.#tell(now);
  }

  async #elect({ client, prefix }: Databases, now: number): Promise<void> {
    const db = client.db(`${prefix}_ops`);
    this.#isLeader = await mayLead(db, this.#server.machine, new Date(now));
  }

  #track(results: Results, now: number): void {
    const addMachine = (fault: Fault): Fault => ({
      ...fault,
      subject: [this.#server.machine, fault.subject].filter(Boolean).join(": "),
    });
    const named = Object.entries(results).map(([check, faults]) => [
      check,
      isShared(check) ? faults : faults.map(addMachine),
    ]);
    this.#state.tracked = track(this.#state.tracked, Object.fromEntries(named), now);
  }

  async #tell(now: number): Promise<void> {
    const state = this.#state;
    const { env } = this.#server;
    const news = findNews(state.tracked, now);
    if (news.begun.length + news.ended.length === 0) state.unsent = undefined;
    else if (!state.unsent || now - state.unsent.at >= MAIL_AGAIN_MS)
      try {
        for (const { fault } of news.begun)
          warn(`self-check: ${describeFault(fault, "en").message} ${fault.detail ?? ""}`);
        if (env.SMTP_URL) await mailNews(env, state.administrators, news);
        state.tracked = markTold(state.tracked, news);
        state.unsent = undefined;
      } catch (error) {
        warn(`self-check: no administrator could be mailed (${describeError(error)})`);
        state.unsent = { at: now, fault: toMailFault(error) };
      }
    this.#save();
  }

  #publish({ client, prefix }: Databases, now: number): Promise<void> {
    const { tracked, unsent } = this.#state;
    const faults = listPresent(tracked, now).map(({ fault, since }) => ({
      ...fault,
      since: new Date(since),
    }));
    if (unsent && !faults.some(({ code }) => code === unsent.fault.code))
      faults.push({ ...unsent.fault, since: new Date(unsent.at) });
    const { machine } = this.#server;
    const result = { at: new Date(now), faults, ...(machine && { machine }) };
    return recordSelfCheck(client.db(`${prefix}_ops`), result, this.#isLeader);
  }

  /** A client whose first connection has failed stays closed, so the next round makes another. */
  async #connect(url: string | undefined): Promise<Databases> {
    if (!url) throw new Error("MongoDB has not been started yet.");
    const options = {
      appName: "self-check",
      socketTimeoutMS: CHECK_MS,
      ...mongoFilesOf(url),
    };
    this.#client ??= MongoClient.connect(url, {
      serverSelectionTimeoutMS: MONGO_MS,
      ...options,
    }).catch((error: unknown) => {
      this.#client = undefined;
      throw error;
    });
    return { client: await this.#client, prefix: this.#server.env.DB_PREFIX };
  }

  /** @returns false if the disk is full, which must not stop the check that says so */
  #save(): boolean {
    const text = JSON.stringify(this.#state);
    if (text === this.#saved) return true;
    try {
      writeFileSync(`${this.#file}.new`, text, { mode: 0o600, flush: true });
      renameSync(`${this.#file}.new`, this.#file);
      this.#saved = text;
      return true;
    } catch {
      return false;
    }
  }
}

/** Without the passwords in URLs. */
const describeError = (error: unknown): string => textOf([describeFailure(error)]);

function readState(file: string): State {
  try {
    const state = JSON.parse(readFileSync(file, "utf8")) as State;
    // Before 1.5.0, the check of the backup also looked at its disk.
    for (const one of state.tracked)
      if (one.check === "backup" && one.fault.code === "disk_low")
        one.check = "backup disk";
    if (Array.isArray(state.tracked) && Array.isArray(state.administrators)) return state;
  } catch {
    // The first start, or a damaged file: present faults are told again.
  }
  return { tracked: [], administrators: [] };
}

const listAdministrators = ({ client, prefix }: Databases): Promise<Administrator[]> =>
  users(client.db(`${prefix}_iam`))
    .find({ "roles.role": "admin" })
    .project<Administrator>({ _id: 0, email: 1, locale: 1 })
    .toArray();
