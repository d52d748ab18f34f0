/** Reads a safetensors file of floats in parts, so that it need not fit into memory. */
import { readSync } from "node:fs";

interface Entry {
  shape: [rows: number, columns?: number];
  data_offsets: [start: number, end: number];
}
const HEADER_START = 8;

export class Safetensors {
  readonly #file: number;
  readonly #entries: Record<string, Entry>;
  readonly #dataStart: number;

  /** @param file an open file descriptor */
  constructor(file: number) {
    this.#file = file;
    const length = Number(this.#bytes(0, HEADER_START).readBigUInt64LE());
    this.#entries = JSON.parse(String(this.#bytes(HEADER_START, length)));
    this.#dataStart = HEADER_START + length;
  }

  read(name: string): Float32Array {
    const [start, end] = (this.#entries[name] as Entry).data_offsets;
    return this.#floats(start, end - start);
  }

  *rows(name: string): Generator<Float32Array> {
    const {
      shape,
      data_offsets: [start, end],
    } = this.#entries[name] as Entry;
    const length = (end - start) / shape[0];
    for (let at = start; at < end; at += length) yield this.#floats(at, length);
  }

  #floats(start: number, length: number): Float32Array {
    return new Float32Array(this.#bytes(this.#dataStart + start, length).buffer);
  }

  #bytes(start: number, length: number): Buffer {
    const bytes = Buffer.alloc(length);
    readSync(this.#file, bytes, 0, length, start);
    return bytes;
  }
}
