export * from "./passkey-login.ts";
export * from "./passkeys.ts";
