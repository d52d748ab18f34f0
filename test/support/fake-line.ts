import { EventEmitter } from "node:events";
import type { StreamOutput } from "../../services/gateway/streams/line.ts";

/** A fake line records what is written to it. */
export class FakeLine extends EventEmitter implements StreamOutput {
  text = "";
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
  get ids(): number[] {
    return [...this.text.matchAll(/^id: (\d+)\nevent: ticket/gm)].map(([, id]) =>
      Number(id),
    );
  }
}
