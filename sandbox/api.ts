/** The sandbox's API for the customer's server. */
import type { Book, Payment } from "./book.ts";
import { RefusedError } from "./events.ts";
import type { Answer } from "./keys.ts";

export interface Request {
  method: string;
  place: string;
  id: string;
  verb: string;
  query: URLSearchParams;
  /** The connected account in whose name it is made. */
  account: string | undefined;
  key: string;
  // biome-ignore lint/suspicious/noExplicitAny: any JSON from the customer
  sent: any;
}

const MISSING: Answer = [404, { error: "This does not exist." }];

/** @param url the sandbox's own */
export function answerApi(book: Book, url: string, request: Request): Answer {
  const { method, place, account, query, sent } = request;
  try {
    if (place === "payments") return payments(book, url, request);
    if (place === "accounts") return accounts(book, url, request);
    if (place === "movements") return [200, book.funds.page(account, query)];
    return place === "transfers" && method === "POST"
      ? [201, book.transfer(sent)]
      : MISSING;
  } catch (error) {
    if (error instanceof RefusedError) return [409, { error: error.message }];
    throw error;
  }
}

function payments(
  book: Book,
  url: string,
  { method, id, verb, account, key, sent }: Request,
): Answer {
  /** Everybody with the link can pay while the payment is open. */
  const view = ({ token, keepsRefunds: _, dispute, ...payment }: Payment) => ({
    ...payment,
    dispute: dispute && {
      ...dispute,
      changes: book.funds.all.filter(
        ({ kind, paymentRef }) => kind === "dispute" && paymentRef === payment.id,
      ),
    },
    payUrl: payment.status === "requires_action" ? `${url}/pay/${token}` : null,
  });
  if (id === "")
    return method === "POST"
      ? [201, view(book.create({ ...sent, account }, key))]
      : [200, { items: book.all.map(view) }];
  const payment = book.find(id);
  if (!payment || payment.account !== account)
    return [404, { error: "This payment does not exist." }];
  if (verb === "refunds") return [201, book.refund(payment, sent)];
  if (verb === "cancel") book.cancel(payment);
  if (verb === "dispute") book.decide(payment, sent.status);
  return [200, view(payment)];
}

function accounts(
  { accounts: known }: Book,
  url: string,
  { method, id, verb, sent }: Request,
): Answer {
  if (id === "") return method === "POST" ? [201, known.open(sent.kind)] : MISSING;
  const account = known.find(id);
  if (!account) return MISSING;
  if (verb !== "links") return [200, account];
  const { token, expiresAt } = known.link(account, sent);
  return [201, { url: `${url}/onboard/${token}`, expiresAt }];
}
