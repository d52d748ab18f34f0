/** Generates TLS certificates for tests, signed by a newly created certificate authority. */
import { execFileSync } from "node:child_process";
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const DAYS = ["-days", "2"];
const KEY = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"];

/**
 * Writes `ca.pem` into `dir`, and three files for each name: a certificate for 127.0.0.1, its key, and both together
 * (for example `server.pem`, `server.key` and `server-both.pem`). Each existing file is replaced atomically.
 */
export function makeCertificates(dir: string, names: readonly string[]): void {
  const openssl = (...args: string[]): void =>
    void execFileSync("openssl", args, { cwd: dir, stdio: "pipe" });
  const moveIntoPlace = (file: string): void =>
    renameSync(join(dir, `new-${file}`), join(dir, file));
  openssl(
    "req",
    "-x509",
    ...KEY,
    ...DAYS,
    "-subj",
    "/CN=Own",
    "-keyout",
    "ca.key",
    "-out",
    "new-ca.pem",
  );
  writeFileSync(join(dir, "names"), "subjectAltName=IP:127.0.0.1");
  const authority = ["-CA", "new-ca.pem", "-CAkey", "ca.key", "-CAcreateserial"];
  for (const name of names) {
    const key = `new-${name}.key`;
    const certificate = `new-${name}.pem`;
    openssl("req", ...KEY, "-subj", `/CN=${name}`, "-keyout", key, "-out", "request");
    openssl(
      "x509",
      "-req",
      "-in",
      "request",
      ...authority,
      ...DAYS,
      "-extfile",
      "names",
      "-out",
      certificate,
    );
    const both = [certificate, key].map((file) => readFileSync(join(dir, file), "utf8"));
    writeFileSync(join(dir, `new-${name}-both.pem`), both.join(""));
    for (const file of [`${name}.pem`, `${name}.key`, `${name}-both.pem`])
      moveIntoPlace(file);
  }
  moveIntoPlace("ca.pem");
}
