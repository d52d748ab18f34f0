/** Tests which errors count as infrastructure failures, and which use up an event's attempts. */
import { describe, expect, it, jest } from "@jest/globals";
import { Errors } from "moleculer";
import {
  MongoBulkWriteError,
  MongoInvalidArgumentError,
  MongoNetworkError,
  MongoServerError,
  MongoTopologyClosedError,
} from "mongodb";
import { UnavailableError } from "#backbone/basics";
import { isInfrastructureFailure } from "#backbone/support";
import { OutageProber } from "../../../mixins/base/amqp/probing.ts";
import {
  affectsAllOperations,
  bookkeeping,
  countsAsAttempt,
  isAuthFailure,
  isUnauthorized,
} from "../../../mixins/base/util/errors/failure.ts";

const serverError = (code: number) =>
  new MongoServerError({ ok: 0, code, errmsg: `code ${code}` });

describe("classification of MongoDB errors", () => {
  it.each([2, 9, 14, 22, 66, 121, 10_334, 11_000, 17_419, 40_324, 51_108])(
    "code %i is a data error, not an infrastructure failure",
    (code) => {
      expect(isInfrastructureFailure(serverError(code))).toBe(false);
    },
  );

  it.each([
    ["no rights", 13],
    ["a password that was changed", 18],
    ["writes that are blocked", 371],
    ["no primary", 10_107],
    ["a shutdown", 11_600],
    ["a full disk", 14_031],
    ["too little time", 50],
    ["what a server in trouble says (InternalError)", 1],
    ["what it does not know itself (UnknownError)", 8],
    ["too many requests", 462],
    ["an upgrade of its features", 10_045_600],
    ["what nobody has heard of yet", 9_999],
    ["a check that nobody has heard of yet", 5_999_123],
  ])("a server error is an infrastructure failure: %s", (_, code) => {
    expect(isInfrastructureFailure(serverError(code))).toBe(true);
  });

  it("network errors and unavailable services are infrastructure failures, but a TypeError is not", () => {
    expect(isInfrastructureFailure(new MongoNetworkError("reset"))).toBe(true);
    expect(isInfrastructureFailure(new UnavailableError("iam is away"))).toBe(true);
    for (const code of ["EPIPE", "ECONNRESET"]) {
      const socketError = Object.assign(new Error(`write ${code}`), { code });
      expect([
        isInfrastructureFailure(socketError),
        affectsAllOperations(socketError),
      ]).toEqual([true, true]);
    }
    expect(isInfrastructureFailure(new TypeError("a bug"))).toBe(false);
  });

  it("a bulk write error is an infrastructure failure if any of its errors is", () => {
    const bulkError = (codes: readonly number[]) =>
      new MongoBulkWriteError(
        {
          message: "no",
          code: codes[0] as number,
          writeErrors: codes.map((code) => ({ code })) as never,
        },
        { getWriteConcernError: () => undefined } as never,
      );
    expect(isInfrastructureFailure(bulkError([11_000, 121]))).toBe(false);
    expect(isInfrastructureFailure(bulkError([11_000, 371]))).toBe(true);
  });

  it("a closed client is an infrastructure failure, but an invalid argument is not", () => {
    expect(isInfrastructureFailure(new MongoTopologyClosedError("closed"))).toBe(true);
    expect(isInfrastructureFailure(new MongoInvalidArgumentError("no such option"))).toBe(
      false,
    );
  });

  it("a failed write to the library's own records is an infrastructure failure, unless it is a conflict", async () => {
    const bookkeepingError = (code: number) =>
      bookkeeping("The inbox", Promise.reject(serverError(code))).catch((error) => error);
    expect(isInfrastructureFailure(await bookkeepingError(121))).toBe(true);
    expect(await bookkeepingError(121)).toMatchObject({
      message: "The inbox failed: code 121",
    });
    expect(isInfrastructureFailure(await bookkeepingError(11_000))).toBe(false);
    expect(isInfrastructureFailure(await bookkeepingError(112))).toBe(false);
  });
});

it.each([
  [13, "not authorized on shop to execute command", true, true],
  [18, "Authentication failed.", false, true],
  [8_000, "user is not allowed to do action [collMod] on [shop.inbox]", true, true],
  [8_000, "(Unauthorized) not authorized on admin to execute command", true, true],
  [8_000, "CMD_NOT_ALLOWED: replSetGetStatus", true, true],
  [8_000, "bad auth : authentication failed", false, true],
  [8_000, "you are over your space quota, using 513 MB of 512 MB", false, false],
  [121, "not allowed to do action", false, false],
])(
  "distinguishes a missing privilege and a rejected login from other errors: %i %s",
  (code, errmsg, lacksPrivilege, isRefused) => {
    const error = new MongoServerError({ ok: 0, code, errmsg });
    expect(isUnauthorized(error)).toBe(lacksPrivilege);
    expect([isAuthFailure(error), affectsAllOperations(error)]).toEqual([
      isRefused,
      isRefused,
    ]);
    expect(countsAsAttempt(error)).toBe(!isRefused);
  },
);

describe("failure of a batch", () => {
  it("only network errors and errors about the server's state affect all events of a batch", () => {
    for (const code of [10_107, 11_600, 14_031, 371, 13])
      expect(affectsAllOperations(serverError(code))).toBe(true);
    expect(affectsAllOperations(new MongoNetworkError("reset"))).toBe(true);
    for (const error of [
      serverError(1),
      serverError(9_999),
      serverError(11_000),
      new UnavailableError("iam is away"),
    ])
      expect(affectsAllOperations(error)).toBe(false);
  });
});

describe("probing during an outage", () => {
  it("retries one message for about a minute, then moves it to the back of the queue and tries another", async () => {
    jest.useFakeTimers();
    try {
      const [moved, fetched] = [[], []];
      const subscription = {
        isLive: () => true,
        ack() {},
        giveBack() {},
        pause() {},
        resume: (count) => fetched.push(count),
      };
      const prober = new OutageProber({
        subscription,
        retry: async () => false,
        moveToBack: async (probe) => moved.push(probe),
      });
      prober.start();
      await prober.begin(["first"]);
      const running = prober.run();
      await jest.advanceTimersByTimeAsync(59_000);
      expect([moved, fetched]).toEqual([[], []]);
      await jest.advanceTimersByTimeAsync(21_000);
      expect([moved, fetched]).toEqual([["first"], [1]]);
      prober.admit("second");
      await jest.advanceTimersByTimeAsync(45_000);
      expect(moved).toEqual(["first"]);
      await jest.advanceTimersByTimeAsync(25_000);
      expect(moved).toEqual(["first", "second"]);
      prober.stop();
      await running;
    } finally {
      jest.useRealTimers();
    }
  });
});

describe("errors thrown by a handler", () => {
  const call = { action: "prices.get", nodeID: "far" };

  it.each([
    new TypeError("a bug"),
    new Errors.MoleculerServerError("no price"),
    new Errors.MoleculerRetryableError("no price yet"),
    new Errors.MoleculerClientError("no such article", 404),
    serverError(121),
    serverError(50),
    serverError(5_999_123),
  ])("the error counts as a failed attempt: %s", (error) =>
    expect(countsAsAttempt(error)).toBe(true),
  );

  it.each([
    new UnavailableError("iam is away"),
    new Errors.ServiceNotFoundError(call),
    new Errors.ServiceNotAvailableError(call),
    new Errors.RequestTimeoutError(call),
    new Errors.RequestSkippedError(call),
    new Errors.RequestRejectedError(call),
    new Errors.QueueIsFullError(call),
    new Errors.BrokerDisconnectedError(),
    new MongoNetworkError("reset"),
    serverError(112),
    serverError(462),
    new MongoServerError({ code: 473, errorLabels: ["SystemOverloadedError"] }),
    serverError(10_107),
  ])("the event is retried later without counting a failed attempt: %s", (error) =>
    expect(countsAsAttempt(error)).toBe(false),
  );
});
