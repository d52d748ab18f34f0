/**
 * Simulates requests to the database. A request is executed some time after it was sent, and its response arrives later
 * or never.
 */

/** A step that the simulation can take next. It picks one of the possible steps at random, by `weight`. */
export interface Action {
  name: string;
  weight: number;
  /**
   * Whether the step is a fault or new input. Such steps are disabled at the end of a run, while the remaining work
   * finishes.
   */
  isFault?: boolean;
  run: () => void;
}

/**
 * A process that sends requests. It gets no responses while it is frozen (SIGSTOP), and none to requests from before a
 * restart.
 */
export interface Caller {
  /** The number of times that the process has crashed. It identifies the requests from before a restart. */
  incarnation: number;
  isUp: boolean;
  isFrozen: boolean;
}

interface PendingRequest {
  caller: Caller;
  incarnation: number;
  execute: () => unknown;
  onResponse: (result: unknown) => void;
  onFailure: (() => void) | undefined;
  result: unknown;
  isExecuted: boolean;
}

const canReceiveResponse = ({ caller, incarnation }: PendingRequest): boolean =>
  caller.isUp && !caller.isFrozen && caller.incarnation === incarnation;

export class Network {
  #pending: PendingRequest[] = [];

  get size(): number {
    return this.#pending.length;
  }

  /**
   * Queues a request, which later simulation steps execute and answer.
   * @param onFailure is called if the response is lost, whether or not the request was executed. Without it, the
   * response is never lost, as if the request were retried.
   */
  request<R>(
    caller: Caller,
    execute: () => R,
    onResponse: (result: R) => void,
    onFailure?: () => void,
  ): void {
    this.#pending.push({
      caller,
      incarnation: caller.incarnation,
      execute,
      onResponse: onResponse as (result: unknown) => void,
      onFailure,
      result: undefined,
      isExecuted: false,
    });
  }

  actions(): Action[] {
    return this.#pending.flatMap((request) => {
      const isCallerGone =
        request.caller.incarnation !== request.incarnation || !request.caller.isUp;
      const actions: Action[] = [];
      if (!request.isExecuted)
        actions.push({ name: "execute", weight: 6, run: () => this.#execute(request) });
      if (isCallerGone)
        actions.push({ name: "drop", weight: 2, run: () => this.#remove(request) });
      if (request.isExecuted && canReceiveResponse(request))
        actions.push({ name: "answer", weight: 6, run: () => this.#respond(request) });
      if (request.onFailure && canReceiveResponse(request))
        actions.push({
          name: "lose",
          weight: 1,
          isFault: true,
          run: () => this.#failRequest(request),
        });
      return actions;
    });
  }

  /** Executes and answers all pending requests in order, without faults. */
  flush(): void {
    for (const request of this.#pending.splice(0)) {
      if (!request.isExecuted) this.#execute(request);
      if (canReceiveResponse(request)) request.onResponse(request.result);
      // A frozen caller gets its response later, while the response to a crashed caller is dropped.
      else if (
        request.caller.isFrozen &&
        request.caller.incarnation === request.incarnation
      )
        this.#pending.push(request);
    }
  }

  #execute(request: PendingRequest): void {
    request.result = request.execute();
    request.isExecuted = true;
  }

  #respond(request: PendingRequest): void {
    this.#remove(request);
    request.onResponse(request.result);
  }

  #failRequest(request: PendingRequest): void {
    this.#remove(request);
    request.onFailure?.();
  }

  #remove(request: PendingRequest): void {
    this.#pending = this.#pending.filter((otherRequest) => otherRequest !== request);
  }
}
