/** Tests when the relay abandons its position in the change stream after errors. */
import { describe, expect, it } from "@jest/globals";
import { MongoNetworkError, MongoServerError } from "mongodb";
import {
  buildStreamPipeline,
  isOutboxInsert,
} from "../../../mixins/relay/change-stream-reader.ts";
import { StreamPosition } from "../../../mixins/relay/stream-position.ts";

const error = (code: number) => new MongoServerError({ ok: 0, code, errmsg: "no" });

describe("change stream position", () => {
  it.each([10_334, 8, 43, 136, 11_600, 13_388, 9_999])(
    "abandons the resume position after the stream fails there twice with code %i",
    (code) => {
      const position = new StreamPosition<string>();
      expect(position.onFailure(error(code), "a")).toBe("open again");
      expect(position.onFailure(error(code), "a")).toBe("lost");
    },
  );

  it("keeps the position if the stream made progress or failed at another position in between", () => {
    const position = new StreamPosition<string>();
    expect(position.onFailure(error(8), "a")).toBe("open again");
    expect(position.onFailure(error(8), "b")).toBe("open again");
    position.onProgress();
    expect(position.onFailure(error(8), "b")).toBe("open again");
  });

  it("abandons the position after two failures even without a resume token", () => {
    const position = new StreamPosition<string>();
    expect(position.onFailure(error(8), undefined)).toBe("open again");
    expect(position.onFailure(error(8), undefined)).toBe("lost");
  });

  it("abandons the position immediately if MongoDB reports the resume token as lost", () => {
    for (const code of [286, 280, 260])
      expect(new StreamPosition<string>().onFailure(error(code), "a")).toBe("lost");
  });

  it("keeps the position after any number of network errors", () => {
    const position = new StreamPosition<string>();
    for (let n = 0; n < 10; n++)
      expect(position.onFailure(new MongoNetworkError("reset"), "a")).toBe("open again");
  });

  it("the pause before reopening doubles up to 15 s, and resets after progress", () => {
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

describe("change stream pipeline", () => {
  it("splits large events on servers that support it", () => {
    expect(buildStreamPipeline("6.0.5")).toHaveLength(2);
    expect(buildStreamPipeline("7.0.32").at(-1)).toEqual({
      $changeStreamSplitLargeEvent: {},
    });
    expect(buildStreamPipeline("8.0.21")).toHaveLength(3);
  });

  it("does not treat a fragment of a split event as an outbox row", () => {
    expect(isOutboxInsert(["x_tickets"], {})).toBe(false);
    expect(
      isOutboxInsert(["x_tickets"], { ns: { db: "x_tickets", coll: "outbox" } }),
    ).toBe(true);
  });
});
