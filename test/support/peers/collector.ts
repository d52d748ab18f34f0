/** A mock OpenTelemetry collector that receives traces as OTLP protobuf over HTTP. */
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { gunzipSync } from "node:zlib";
import protobuf from "protobufjs";

/** The part of opentelemetry-proto 1.7 that the tests need, with its published names and field numbers. */
const OTLP = `
syntax = "proto3";
message ExportTraceServiceRequest { repeated ResourceSpans resource_spans = 1; }
message ResourceSpans { Resource resource = 1; repeated ScopeSpans scope_spans = 2; }
message Resource { repeated KeyValue attributes = 1; }
message ScopeSpans { repeated Span spans = 2; }
message KeyValue { string key = 1; AnyValue value = 2; }
message AnyValue {
  oneof value { string string_value = 1; bool bool_value = 2; int64 int_value = 3; double double_value = 4; }
}
message Span {
  bytes trace_id = 1; bytes span_id = 2; string trace_state = 3; bytes parent_span_id = 4;
  string name = 5; int32 kind = 6;
  fixed64 start_time_unix_nano = 7; fixed64 end_time_unix_nano = 8;
  repeated KeyValue attributes = 9;
  repeated Event events = 11;
  repeated Link links = 13;
  Status status = 15;
}
message Event { fixed64 time_unix_nano = 1; string name = 2; repeated KeyValue attributes = 3; }
message Link { bytes trace_id = 1; bytes span_id = 2; }
message Status { string message = 2; int32 code = 3; }
`;
const Request = protobuf.parse(OTLP).root.lookupType("ExportTraceServiceRequest");
const KINDS = ["unspecified", "internal", "server", "client", "producer", "consumer"];
/** OTLP calls this STATUS_CODE_ERROR. */
const ERROR = 2;

export type Values = Readonly<Record<string, string | number | boolean>>;

export interface ReceivedSpan {
  service: string;
  name: string;
  kind: string;
  traceId: string;
  id: string;
  /** The id of the parent span. It is empty for a root span. */
  parentId: string;
  /** The start (`from`) and end (`to`) of the span, in fractional milliseconds since 1970. */
  from: number;
  to: number;
  attributes: Values;
  events: readonly { name: string; attributes: Values }[];
  /** The ids of the linked spans. */
  links: readonly string[];
  /** The error message, or undefined if the span succeeded. */
  error: string | undefined;
}

interface WireValue {
  key: string;
  value: Record<string, string | number | boolean>;
}
interface WireSpan {
  traceId: string;
  spanId: string;
  parentSpanId?: string;
  name: string;
  kind: number;
  startTimeUnixNano: string;
  endTimeUnixNano: string;
  attributes?: WireValue[];
  events?: { name: string; attributes?: WireValue[] }[];
  links?: { spanId: string }[];
  status?: { code?: number; message?: string };
}
interface WireRequest {
  resourceSpans?: {
    resource: { attributes?: WireValue[] };
    scopeSpans: { spans: WireSpan[] }[];
  }[];
}

const hex = (base64 = ""): string => Buffer.from(base64, "base64").toString("hex");
const parseAttributes = (attributes: readonly WireValue[] = []): Values =>
  Object.fromEntries(
    attributes.map(({ key, value }) => {
      const [kind, rawValue = ""] = Object.entries(value)[0] ?? [];
      return [key, kind === "intValue" ? Number(rawValue) : rawValue];
    }),
  );

const toMilliseconds = (nanoseconds: string): number =>
  Number(BigInt(nanoseconds) / 1000n) / 1000;

const parseSpan = (service: string, span: WireSpan): ReceivedSpan => ({
  service,
  name: span.name,
  kind: KINDS[span.kind] ?? String(span.kind),
  traceId: hex(span.traceId),
  id: hex(span.spanId),
  parentId: hex(span.parentSpanId),
  from: toMilliseconds(span.startTimeUnixNano),
  to: toMilliseconds(span.endTimeUnixNano),
  attributes: parseAttributes(span.attributes),
  events: (span.events ?? []).map(({ name, attributes }) => ({
    name,
    attributes: parseAttributes(attributes),
  })),
  links: (span.links ?? []).map(({ spanId }) => hex(spanId)),
  error: span.status?.code === ERROR ? (span.status.message ?? "") : undefined,
});

function decodeSpans(body: Buffer): ReceivedSpan[] {
  const options = { longs: String, bytes: String };
  const request: WireRequest = Request.toObject(Request.decode(body), options);
  return (request.resourceSpans ?? []).flatMap(({ resource, scopeSpans }) => {
    const service = String(parseAttributes(resource.attributes)["service.name"]);
    return scopeSpans.flatMap(({ spans }) =>
      spans.map((span) => parseSpan(service, span)),
    );
  });
}

export class Collector {
  readonly spans: ReceivedSpan[] = [];
  readonly #server: Server = createServer(async (req, res) => {
    const body = Buffer.concat(await Array.fromAsync(req));
    const isTraceExport = req.method === "POST" && req.url === "/v1/traces";
    if (!isTraceExport || req.headers["content-type"] !== "application/x-protobuf")
      return void res.writeHead(400).end();
    const isZipped = req.headers["content-encoding"] === "gzip";
    this.spans.push(...decodeSpans(isZipped ? gunzipSync(body) : body));
    res.writeHead(200, { "content-type": "application/x-protobuf" }).end();
  });

  static async start(): Promise<Collector> {
    const collector = new Collector();
    await new Promise<void>((resolve) =>
      collector.#server.listen(0, "127.0.0.1", resolve),
    );
    return collector;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Returns the spans of a trace, ordered by start time. */
  of(traceId: string): ReceivedSpan[] {
    const spans = this.spans.filter((span) => span.traceId === traceId);
    return spans.sort((a, b) => a.from - b.from);
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }
}
