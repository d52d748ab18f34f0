/**
 * Reported changes that no program can notice, such as a pattern that accepts more: the line as the test prints it,
 * and why it is harmless.
 */
export const HARMLESS: Readonly<Record<string, string>> = {
  'setting PUSH_HOSTS: default changed from ["fcm.googleapis.com","*.push.services.mozilla.com","*.push.apple.com","*.notify.windows.com"] to ["fcm.googleapis.com","jmt17.google.com","*.push.services.mozilla.com","*.push.apple.com","*.notify.windows.com"]':
    "It accepts one more host, which Chromium uses for the same push service.",
};
