/** State machines as tables, used by the models, the contracts and the diagrams in the documentation. */

export interface StateMachine<S extends string = string> {
  /** Possible first states. */
  readonly initial: readonly S[];
  /** Permitted next states for each state. Empty: the state is final. */
  readonly steps: Readonly<Record<S, readonly S[]>>;
}

export type StateOf<M> = M extends StateMachine<infer S> ? S : never;

/** @example stateMachine(["open"], { open: ["closed"], closed: [] }) */
export const stateMachine = <const S extends string>(
  initial: readonly NoInfer<S>[],
  steps: Readonly<Record<S, readonly NoInfer<S>[]>>,
): StateMachine<S> => ({ initial, steps });

/** The part of an error message that lists the permitted steps. */
export function legalText<S extends string>(
  machine: StateMachine<S>,
  from: S,
  legal: readonly S[],
): string {
  if (legal.length > 0) return `it can become: ${legal.join(", ")}`;
  const others = machine.steps[from];
  return others.length === 0
    ? "this is final"
    : `only others can change it, to: ${others.join(", ")}`;
}

/** Creates a Mermaid state diagram. */
export function stateDiagram({ initial, steps }: StateMachine): string {
  const lines = Object.entries(steps).flatMap(([from, to]) =>
    to.length === 0 ? [`${from} --> [*]`] : to.map((next) => `${from} --> ${next}`),
  );
  return [
    "stateDiagram-v2",
    ...initial.map((state) => `[*] --> ${state}`),
    ...lines,
  ].join("\n    ");
}
