/** The sandbox's JSON API, which the billing service calls. */
import type { Payment, PaymentBook } from "./book.ts";
import { RefusedError } from "./events.ts";
import type { ApiResponse } from "./keys.ts";

export interface ApiRequest {
  method: string;
  resource: string;
  id: string;
  action: string;
  query: URLSearchParams;
  /** The connected account on whose behalf the request is made. Undefined for the installation's own account. */
  account: string | undefined;
  key: string;
  // biome-ignore lint/suspicious/noExplicitAny: the client may send any JSON
  body: any;
}

const NOT_FOUND: ApiResponse = [404, { error: "This does not exist." }];

/**
 * Routes an API request to its handler, and returns the response's status and body.
 * @param url the sandbox's base URL, for links to its pages
 */
export function handleApiRequest(
  book: PaymentBook,
  url: string,
  request: ApiRequest,
): ApiResponse {
  const { method, resource, account, query, body } = request;
  try {
    if (resource === "payments") return handlePayments(book, url, request);
    if (resource === "accounts") return handleAccounts(book, url, request);
    if (resource === "movements") return [200, book.funds.listPage(account, query)];
    return resource === "transfers" && method === "POST"
      ? [201, book.transfer(body)]
      : NOT_FOUND;
  } catch (error) {
    if (error instanceof RefusedError) return [409, { error: error.message }];
    throw error;
  }
}

function handlePayments(
  book: PaymentBook,
  url: string,
  { method, id, action, account, key, body }: ApiRequest,
): ApiResponse {
  /**
   * Converts a payment for a response. The secret token is shown only as part of `payUrl`, and only while the payment
   * can be paid.
   */
  const viewPayment = ({ token, keepsRefunds: _, dispute, ...payment }: Payment) => ({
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
      ? [201, viewPayment(book.create({ ...body, account }, key))]
      : [200, { items: book.all.map(viewPayment) }];
  const payment = book.find(id);
  if (!payment || payment.account !== account)
    return [404, { error: "This payment does not exist." }];
  if (action === "refunds") return [201, book.refund(payment, body)];
  if (action === "cancel") book.cancel(payment);
  if (action === "dispute") book.decide(payment, body.status);
  return [200, viewPayment(payment)];
}

function handleAccounts(
  { accounts }: PaymentBook,
  url: string,
  { method, id, action, body }: ApiRequest,
): ApiResponse {
  if (id === "") return method === "POST" ? [201, accounts.open(body.kind)] : NOT_FOUND;
  const account = accounts.find(id);
  if (!account) return NOT_FOUND;
  if (action !== "links") return [200, account];
  const { token, expiresAt } = accounts.createLink(account, body);
  return [201, { url: `${url}/onboard/${token}`, expiresAt }];
}
