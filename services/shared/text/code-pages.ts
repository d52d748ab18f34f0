/** The code pages in which people save text files. The portal imports this file too. */

export const CODE_PAGES = {
  "windows-1252": "Windows: Deutsch, English",
  "windows-1250": "Windows: Polski, Čeština",
  "windows-1251": "Windows: Українська",
  "windows-1253": "Windows: Ελληνικά",
  "windows-1254": "Windows: Türkçe",
  "windows-1257": "Windows: Eesti, Latviešu, Lietuvių",
  macintosh: "Macintosh",
} as const;
