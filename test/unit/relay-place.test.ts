/** Tests when the relay abandons its position in the change stream after errors. */
import { describe, expect, it } from "@jest/globals";
import { MongoNetworkError, MongoServerError } from "mongodb";
import {
  buildStreamPipeline,
  isOutboxInsert,
} from "../../mixins/relay/change-stream-reader.ts";
import { StreamPosition } from "../../mixins/relay/stream-position.ts";

const error = (code: number) => new MongoServerError({ ok: 0, code, errmsg: "no" });

describe("the position of a change stream", () => {
  it.each([10_334, 8, 43, 136, 11_600, 13_388, 9_999])(
    "is lost when it fails there a second time with %i",
    (code) => {
      const position = new StreamPosition<string>();
      expect(position.onFailure(error(code), "a")).toBe("open again");
      expect(position.onFailure(error(code), "a")).toBe("lost");
    },
  );

  it("is not lost when the stream has got on in between, or fails elsewhere", () => {
    const position = new StreamPosition<string>();
    expect(position.onFailure(error(8), "a")).toBe("open again");
    expect(position.onFailure(error(8), "b")).toBe("open again");
    position.onProgress();
    expect(position.onFailure(error(8), "b")).toBe("open again");
  });

  it("is lost also where the stream has never got anywhere", () => {
    const position = new StreamPosition<string>();
    expect(position.onFailure(error(8), undefined)).toBe("open again");
    expect(position.onFailure(error(8), undefined)).toBe("lost");
  });

  it("is lost at once where MongoDB says that it does not know the token any more", () => {
    for (const code of [286, 280, 260])
      expect(new StreamPosition<string>().onFailure(error(code), "a")).toBe("lost");
  });

  it("stays where the server can't be reached, however often", () => {
    const position = new StreamPosition<string>();
    for (let n = 0; n < 10; n++)
      expect(position.onFailure(new MongoNetworkError("reset"), "a")).toBe("open again");
  });

  it("is tried again later and later, and at once after progress", () => {
    const position = new StreamPosition<string>();
    const pauses = Array.from({ length: 8 }, () => {
      position.onFailure(error(8), "a");
      return position.pauseMs;
    });
    expect(pauses).toEqual([500, 1_000, 2_000, 4_000, 8_000, 15_000, 15_000, 15_000]);
    position.onProgress();
    position.onFailure(error(8), "a");
    expect(position.pauseMs).toBe(500);
  });
});

describe("what the change stream asks for", () => {
  it("splits events that are too large where the server can", () => {
    expect(buildStreamPipeline("6.0.5")).toHaveLength(1);
    expect(buildStreamPipeline("7.0.32").at(-1)).toEqual({
      $changeStreamSplitLargeEvent: {},
    });
    expect(buildStreamPipeline("8.0.21")).toHaveLength(2);
  });

  it("takes no part of a split event for a row", () => {
    expect(isOutboxInsert(["x_tickets"], {})).toBe(false);
    expect(
      isOutboxInsert(["x_tickets"], { ns: { db: "x_tickets", coll: "outbox" } }),
    ).toBe(true);
  });
});
