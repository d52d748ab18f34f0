/** Tests the `doctor` check that tries to read MongoDB without credentials, even if MONGO_URL contains some. */
import { expect, it } from "@jest/globals";
import { testServers } from "#harness/servers";
import { checkAccessControl, removeLogin } from "../../cli/doctor/access-control.ts";
import { Advice } from "../../cli/terminal/report.ts";
import { guardedMongod } from "../support/fixtures/guarded-mongod.ts";
import { deferPerTest } from "../support/fixtures/set-up.ts";

const defer = deferPerTest();

it("warns if MongoDB has no access control, even though the URL contains a user", async () => {
  const url = testServers().mongoUrl.replace("//", "//app-relay:secret@");
  const finding = await checkAccessControl(url, "app").catch((error) => error);
  expect(finding).toBeInstanceOf(Advice);
  expect(finding.message).toMatch(/can read the accounts without a login/);
});

it("the access control check passes if MongoDB enforces authentication with a key file", async () => {
  const { urlOf } = await guardedMongod(defer);
  expect(await checkAccessControl(urlOf("root"), "app")).toMatch(/rejects/);
});

it.each([
  ["mongodb://u:p%40@a,b/?replicaSet=rs0&authSource=x", "mongodb://a,b/?replicaSet=rs0"],
  ["mongodb+srv://u:p@a.example.com/db", "mongodb+srv://a.example.com/db"],
  ["mongodb://a/?authMechanism=MONGODB-X509&tls=true", "mongodb://a/?tls=true"],
  ["mongodb://a/?appName=me@home", "mongodb://a/?appName=me@home"],
])("removes the credentials from the connection string %s", (url, expected) =>
  expect(removeLogin(url)).toBe(expected),
);
