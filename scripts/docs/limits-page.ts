/** Generates `docs/developers/limits.md` from the constants that enforce the limits. */

import { maxHeaderSize } from "node:http";
import { MAX_LIMIT } from "#backbone/contracts";
import { MAX_PAYLOAD_BYTES } from "#backbone/operations";
import type { Contract } from "#shared/contract";
import { MAX_TEXT_MS } from "#shared/documents/text-of-pdf";
import { LARGE_PIXELS, MAX_PIXELS, MAX_SECONDS } from "#shared/files/pictures";
import { TABLE_LIMITS } from "#shared/tables/limits";
import { POOL_LIMITS } from "#shared/workers/pool";
import {
  MAX_ARCHIVE_FILES,
  MAX_UNPACKED_MB,
} from "../../services/billing/bank-files/archive.ts";
import {
  MAX_PAYER,
  MAX_PURPOSE,
  MAX_TRANSFERS,
} from "../../services/billing/bank-files/import-file.ts";
import { MAX_EXPORT_LINES } from "../../services/billing/bank-files/table/read-export.ts";
import { MAX_CHARGES, MAX_SHEET_ROWS } from "../../services/billing/imports/schemas.ts";
import { MAX_ACCOUNT_LINES } from "../../services/billing/payers/statement.ts";
import * as earnings from "../../services/billing/payouts/model.ts";
import { MAX_LINES } from "../../services/billing/reports/journal.ts";
import { MAX_DEPTH } from "../../services/gateway/requests/json-guard.ts";
import { routesOf } from "../../services/gateway/routes.ts";
import { FILE_REQUEST_MS, RECEIVE_MS } from "../../services/gateway/settings.ts";
import { MAX_PAGES } from "../../services/residency/codes/codes.ts";
import { MAX_TEXT } from "../../services/residency/documents/model.ts";
import { readEnv } from "../../services/settings.ts";
import * as tickets from "../../services/tickets/desk/page.ts";
import { code, table } from "./domain-page.ts";

const count = (n: number): string => n.toLocaleString("en");
function size(bytes: number): string {
  if (bytes % 2 ** 20 === 0) return `${bytes / 2 ** 20} MiB`;
  return bytes % 2 ** 10 === 0 ? `${bytes / 2 ** 10} KiB` : `${count(bytes)} bytes`;
}

const TOO_LARGE = "413 `BODY_TOO_LARGE`";
const INVALID = "422 `INVALID_INPUT`";
const STATEMENT = "413 `STATEMENT_TOO_LARGE`";

function ofRoutes(contracts: readonly Contract[]): string[][] {
  return routesOf(contracts).flatMap(({ method, path, upload, textBody }) => {
    const bytes = (upload ?? textBody)?.maxBytes;
    const what = `${upload || textBody?.otherBytes ? "File" : "Text"} for ${code(`${method} ${path}`)}`;
    return bytes === undefined ? [] : [[what, size(bytes), TOO_LARGE]];
  });
}

export function limitsPage(contracts: readonly Contract[]): string {
  const { threads, maxWaiting, maxMs, maxMb } = POOL_LIMITS;
  const rows = [
    ["Request line and headers", size(maxHeaderSize), "431, from Node.js"],
    ["JSON body", `${size(readEnv({}).BODY_LIMIT)} (\`BODY_LIMIT\`)`, TOO_LARGE],
    [
      "Duration of a request",
      `${RECEIVE_MS / 1_000} s for sending it, then ${readEnv({}).REQUEST_TIMEOUT_MS / 1_000} s (\`REQUEST_TIMEOUT_MS\`); on a route that takes a file ${FILE_REQUEST_MS / 1_000} s`,
      "503 `UNAVAILABLE`, or 408 while it is being sent",
    ],
    ["Nesting of JSON", `${MAX_DEPTH} levels`, INVALID],
    [
      "A text or list in a body or query",
      "its `maxLength` or `maxItems` in the OpenAPI document",
      INVALID,
    ],
    ["Page of a list", `${MAX_LIMIT} items`, INVALID],
    ...ofRoutes(contracts),
    [
      "Picture",
      `${MAX_PIXELS / 1e6} megapixels, converted within ${MAX_SECONDS} s`,
      "avatar, logo: 415 `PICTURE_UNREADABLE`; others are kept without a thumbnail",
    ],
    [
      "Text of an uploaded PDF",
      `${count(MAX_TEXT)} characters, read within ${MAX_TEXT_MS / 1_000} s`,
      "the file is kept whole; the rest can't be searched",
    ],
    [
      "Spreadsheet",
      `${count(TABLE_LIMITS.maxLines)} lines with content (a bank's export: ${count(MAX_EXPORT_LINES)}) and ${TABLE_LIMITS.maxColumns} columns; as .xlsx, ${size(TABLE_LIMITS.maxUnpacked)} unpacked and ${count(TABLE_LIMITS.maxCells)} cells`,
      "422 `TOO_MUCH_WORK`",
    ],
    [
      "Spreadsheet of opening balances or of units' amounts",
      `${count(MAX_SHEET_ROWS)} rows`,
      "422 `TOO_MUCH_WORK`",
    ],
    ["Spreadsheet of charges", `${count(MAX_CHARGES)} rows`, "422 `TOO_MUCH_WORK`"],
    [
      "Bank statement",
      `${count(MAX_TRANSFERS)} incoming payments, and as many outgoing`,
      STATEMENT,
    ],
    [
      "Statement of a payer account",
      `${count(MAX_ACCOUNT_LINES)} lines`,
      "422 `ACCOUNT_STATEMENT_TOO_LONG`",
    ],
    [
      "ZIP archive of bank statements",
      `${count(MAX_ARCHIVE_FILES)} files, ${MAX_UNPACKED_MB} MB unpacked`,
      STATEMENT,
    ],
    [
      "A payment in a bank statement",
      `${count(MAX_PURPOSE)} characters of text, ${MAX_PAYER} of the payer's name or IBAN`,
      STATEMENT,
    ],
    [
      "Code sheet",
      `${MAX_PAGES} units`,
      "the first ones, and the header `Omitted-Count`",
    ],
    ["Journal as CSV", `${count(MAX_LINES)} lines`, "422 `JOURNAL_TOO_LONG`"],
    [
      "Tickets as CSV",
      `${count(tickets.MAX_ROWS)} tickets`,
      "the first ones, and `Omitted-Count`",
    ],
    [
      "Earnings",
      `${count(earnings.MAX_ROWS)} jobs as CSV, ${count(earnings.MAX_PRINTED)} as PDF`,
      "the newest, and `Omitted-Count`",
    ],
    [
      "Payload of an event",
      size(MAX_PAYLOAD_BYTES),
      "it can't be published; a received one becomes a dead letter",
    ],
    [
      "One heavy task",
      `${maxMs / 1_000} s, ${maxMb} MB of memory`,
      "422 `TOO_MUCH_WORK`",
    ],
    [
      "Heavy tasks of a node",
      `${threads} running, ${maxWaiting} waiting`,
      "503 `UNAVAILABLE`; consumers and jobs try again",
    ],
  ];
  return `<!-- Generated by \`npm run docs\` from the code. Do not edit. -->

# Limits

Past a limit, the refusal is quick and names it. Below it, no request may hold the event loop for more than 100 ms of processor time;
\`npm run fuzz -- limits\` measures this ([results](../contributors/testing.md#fuzz-tests-npm-run-fuzz)).

${table(["Input", "Limit", "Past it"], rows)}

## Heavy tasks

Imports and exports of units and people, bank statements, password strength, PDF and XML invoices, other PDF documents, public holidays,
the detection of file types and the removal of places from videos run in a pool of threads. A thread starts at the first task
and ends after a minute without one.

An import is stored in one transaction, which MongoDB ends after 60 s; the answer is then 503, and nothing is stored. A statement of
20 MiB with 75,000 payments takes 18 s (\`npm run bench -- statement\`, one run on two cores of an AMD EPYC) if MongoDB's cache has 2 GB. With 1 GB it can fail, and stalls other writes: import shorter periods there.

Pictures are converted in the threads of libvips, two at a time. Those above ${LARGE_PIXELS / 1e6} megapixels have their own queue and go one at a time,
because each may need 4 bytes a pixel. The text of an uploaded PDF is read by a job, in a thread of its own.

In a domain, \`inWorker\` runs a function in the pool, and \`inPieces\` lets other requests run between the pieces of a long list.
`;
}
