/** Reads float tensors from a safetensors file piece by piece, so that the whole file need not fit into memory. */
import { readSync } from "node:fs";

interface TensorEntry {
  shape: [rows: number, columns?: number];
  data_offsets: [start: number, end: number];
}
const HEADER_START = 8;

export class Safetensors {
  readonly #file: number;
  readonly #entries: Record<string, TensorEntry>;
  readonly #dataStart: number;

  /**
   * Reads the file's JSON header, which lists the tensors.
   * @param file an open file descriptor
   */
  constructor(file: number) {
    this.#file = file;
    const length = Number(this.#readBytes(0, HEADER_START).readBigUInt64LE());
    this.#entries = JSON.parse(String(this.#readBytes(HEADER_START, length)));
    this.#dataStart = HEADER_START + length;
  }

  read(name: string): Float32Array {
    const [start, end] = (this.#entries[name] as TensorEntry).data_offsets;
    return this.#readFloats(start, end - start);
  }

  *rows(name: string): Generator<Float32Array> {
    const {
      shape,
      data_offsets: [start, end],
    } = this.#entries[name] as TensorEntry;
    const length = (end - start) / shape[0];
    for (let offset = start; offset < end; offset += length)
      yield this.#readFloats(offset, length);
  }

  #readFloats(start: number, length: number): Float32Array {
    return new Float32Array(this.#readBytes(this.#dataStart + start, length).buffer);
  }

  #readBytes(start: number, length: number): Buffer {
    const bytes = Buffer.alloc(length);
    readSync(this.#file, bytes, 0, length, start);
    return bytes;
  }
}
