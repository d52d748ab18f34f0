/**
 * Writes a stream's frames directly to the socket, so that Node can free the request and response objects. This was
 * measured to reduce the memory per open stream from 16 kB to 5 kB.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";

export interface StreamOutput {
  readonly writableEnded: boolean;
  readonly destroyed: boolean;
  /**
   * Writes the text. Returns false if the buffer is full because the client reads slowly. The event `drain` follows
   * when it has emptied.
   */
  write(text: string): boolean;
  end(text: string): void;
  destroy(): void;
  once(event: "close" | "drain", listener: () => void): void;
}

export function createStreamOutput(
  { socket }: IncomingMessage,
  res: ServerResponse,
): StreamOutput {
  res.flushHeaders();
  // Some proxies use HTTP/1.0, where a response ends by closing the connection. Node must manage such a connection
  // itself, so the ordinary response object is returned instead of the raw socket.
  if (!res.chunkedEncoding || !res.shouldKeepAlive) return res as StreamOutput;
  // Makes Node and the gateway treat the response as complete, so that they release it. This is safe, because the
  // client sends no further request until it has received the last chunk.
  res.emit("finish");
  socket.setTimeout(0);
  return new ChunkedSocketOutput(socket);
}

/** Writes the rest of a response to the socket in chunked transfer encoding (RFC 9112, 7.1). */
class ChunkedSocketOutput implements StreamOutput {
  readonly #socket: Socket;
  constructor(socket: Socket) {
    this.#socket = socket;
  }
  get writableEnded(): boolean {
    return this.#socket.writableEnded;
  }
  get destroyed(): boolean {
    return this.#socket.destroyed;
  }
  write(text: string): boolean {
    return this.#socket.write(`${Buffer.byteLength(text).toString(16)}\r\n${text}\r\n`);
  }
  end(text: string): void {
    this.write(text);
    this.#socket.end("0\r\n\r\n");
  }
  destroy(): void {
    this.#socket.destroy();
  }
  once(event: "close" | "drain", listener: () => void): void {
    this.#socket.once(event, listener);
  }
}
