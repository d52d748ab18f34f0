import { EventEmitter } from "node:events";
import type { StreamOutput } from "../../services/gateway/streams/stream-output.ts";

/** A fake HTTP response for the event stream, which records everything written to it. */
export class FakeLine extends EventEmitter implements StreamOutput {
  text = "";
  /** Set this to simulate backpressure: `write` then returns false. */
  isFull = false;
  writableEnded = false;
  destroyed = false;
  write(part: string): boolean {
    this.text += part;
    return !this.isFull;
  }
  end(part = ""): void {
    this.text += part;
    this.writableEnded = true;
    this.emit("close");
  }
  destroy(): void {
    this.destroyed = true;
    this.emit("close");
  }
  /** The ids of the ticket events written so far. */
  get ids(): number[] {
    return [...this.text.matchAll(/^id: (\d+)\nevent: ticket/gm)].map(([, id]) =>
      Number(id),
    );
  }
}
