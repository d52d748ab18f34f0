/** Builds a neural network's graph and encodes it in the ONNX format. */
import protobuf from "protobufjs";

/** The subset of onnx.proto, the Protobuf schema of the ONNX format, that this file needs. */
const SCHEMA = `syntax = "proto2";
  message Model { optional int64 irVersion = 1; optional Graph graph = 7; repeated Opset opsets = 8; }
  message Opset { optional string domain = 1; optional int64 version = 2; }
  message Graph {
    repeated Node nodes = 1; optional string name = 2; repeated Tensor constants = 5;
    repeated Value inputs = 11; repeated Value outputs = 12;
  }
  message Node {
    repeated string inputs = 1; repeated string outputs = 2; optional string operator = 4;
    repeated Attribute attributes = 5; optional string domain = 7;
  }
  message Attribute {
    enum Kind { FLOAT = 1; INT = 2; INTS = 7; }
    optional string name = 1; optional float f = 2; optional int64 i = 3; repeated int64 ints = 8; optional Kind kind = 20;
  }
  enum Element { Float32Array = 1; Int8Array = 3; BigInt64Array = 7; }
  message Tensor { repeated int64 shape = 1; optional Element element = 2; optional string name = 8; optional bytes data = 9; }
  message Value { optional string name = 1; optional Type type = 2; }
  message Type { optional TensorType tensor = 1; }
  message TensorType { optional Element element = 1; }`;

const OPSETS = [
  { domain: "", version: 17 },
  { domain: "com.microsoft", version: 1 },
];

type Attribute = number | number[];

function toAttribute([name, value]: [string, Attribute]): object {
  if (Array.isArray(value)) return { name, kind: "INTS", ints: value };
  return Number.isInteger(value)
    ? { name, kind: "INT", i: value }
    : { name, kind: "FLOAT", f: value };
}

/**
 * A builder for an ONNX graph. Each method that adds a constant or an operator returns the name of its value, which
 * later operators take as an input.
 */
export class Graph {
  readonly #nodes: object[] = [];
  readonly #constants: object[] = [];

  constant(
    values: Float32Array | Int8Array | BigInt64Array,
    shape: number[] = [values.length],
  ): string {
    const name = `constant${this.#constants.length}`;
    const data = new Uint8Array(values.buffer, values.byteOffset, values.byteLength);
    this.#constants.push({ name, shape, element: values.constructor.name, data });
    return name;
  }

  integers(...values: number[]): string {
    return this.constant(BigInt64Array.from(values, BigInt));
  }

  /**
   * Adds an operator to the graph, and returns the name of its output.
   * @param name a standard operator such as `MatMul`, or `operator@domain` for an extension
   */
  apply(
    name: string,
    inputs: string[],
    attributes: Record<string, Attribute> = {},
  ): string {
    const [operator, domain] = name.split("@");
    const output = `value${this.#nodes.length}`;
    this.#nodes.push({
      operator,
      domain,
      inputs,
      outputs: [output],
      attributes: Object.entries(attributes).map(toAttribute),
    });
    return output;
  }

  /**
   * Returns the graph as the bytes of an ONNX file.
   * @param input the name of the graph's input
   * @param output the name under which the graph returns the value `result`
   */
  encode(input: string, output: string, result: string): Uint8Array {
    const type = { tensor: { element: "Float32Array" } };
    const graph = {
      name: output,
      nodes: [
        ...this.#nodes,
        { operator: "Identity", inputs: [result], outputs: [output] },
      ],
      constants: this.#constants,
      inputs: [{ name: input, type }],
      outputs: [{ name: output, type }],
    };
    const Model = protobuf.parse(SCHEMA).root.lookupType("Model");
    return Model.encode(
      Model.fromObject({ irVersion: 8, opsets: OPSETS, graph }),
    ).finish();
  }
}
