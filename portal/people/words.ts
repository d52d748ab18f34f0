import { words } from "../language/language.ts";

export const t = words({
  people: ["People", "Personen", "Люди"],
  flats: ["Flats", "Wohnungen", "Квартири"],
  flat: ["Flat", "Wohnung", "Квартира"],
  claims: ["Requests", "Anträge", "Запити"],
  staff: ["Staff", "Personal", "Персонал"],
  import: ["Import a list", "Liste importieren", "Імпортувати список"],
  addFlat: ["Add a flat", "Wohnung hinzufügen", "Додати квартиру"],
  editFlat: ["Edit the flat", "Wohnung bearbeiten", "Редагувати квартиру"],
  flatName: ["Name or number", "Name oder Nummer", "Назва або номер"],
  floor: ["Floor", "Etage", "Поверх"],
  noFlats: [
    "There are no flats yet. The quickest start is to import the list that you already keep.",
    "Es gibt noch keine Wohnungen. Am schnellsten importieren Sie die Liste, die Sie schon führen.",
    "Квартир ще немає. Найшвидше — імпортувати список, який ви вже ведете.",
  ],
  search: [
    "Search for a flat, name or e-mail",
    "Wohnung, Name oder E-Mail suchen",
    "Пошук квартири, імені чи пошти",
  ],
  nothingFound: ["Nothing was found.", "Nichts gefunden.", "Нічого не знайдено."],
  nobody: ["Nobody is listed.", "Niemand ist eingetragen.", "Нікого не внесено."],
  nameless: ["Deleted account", "Gelöschtes Konto", "Видалений обліковий запис"],
  waiting: [
    (n: string) => `Requests to join that wait for you: ${n}`,
    (n) => `Anträge auf Beitritt, die auf Sie warten: ${n}`,
    (n) => `Запити на приєднання, що чекають на вас: ${n}`,
  ],
  joined: [
    (n: number, all: number) => `${n} of ${all} joined`,
    (n, all) => `${n} von ${all} dabei`,
    (n, all) => `Приєдналися: ${n} із ${all}`,
  ],
  invited: ["Invited", "Eingeladen", "Запрошено"],
  toInvite: ["Not invited yet", "Noch nicht eingeladen", "Ще не запрошено"],
  withoutEmail: ["Without e-mail", "Ohne E-Mail", "Без пошти"],
  inviteAll: ["Invite everybody", "Alle einladen", "Запросити всіх"],
  inviteAllHelp: [
    (n: number) =>
      `Everybody with an e-mail address who has not been invited yet (${n}) gets a link to join. It works for 30 days.`,
    (n) =>
      `Alle mit E-Mail-Adresse, die noch nicht eingeladen sind (${n}), erhalten einen Link zum Beitritt. Er gilt 30 Tage.`,
    (n) =>
      `Усі з електронною адресою, кого ще не запрошено (${n}), отримають посилання для приєднання. Воно діє 30 днів.`,
  ],
  remindAll: ["Remind the invited", "Eingeladene erinnern", "Нагадати запрошеним"],
  remindHelp: [
    "Whoever was invited more than a day ago and has not joined gets the invitation again.",
    "Wer vor mehr als einem Tag eingeladen wurde und noch nicht dabei ist, erhält die Einladung erneut.",
    "Хто був запрошений понад добу тому й не приєднався, отримає запрошення ще раз.",
  ],
  remindToo: [
    "Also remind those who were invited earlier",
    "Auch früher Eingeladene erinnern",
    "Також нагадати тим, кого запрошено раніше",
  ],
  sendInvitations: ["Send the invitations", "Einladungen senden", "Надіслати запрошення"],
  sent: [
    (n: number) => `Invitations on their way: ${n}`,
    (n) => `Einladungen unterwegs: ${n}`,
    (n) => `Надсилається запрошень: ${n}`,
  ],
  noneSent: [
    "Nothing was sent: all invitations are less than a day old.",
    "Nichts gesendet: Alle Einladungen sind noch keinen Tag alt.",
    "Нічого не надіслано: усім запрошенням менше доби.",
  ],
  language: ["Language", "Sprache", "Мова"],
  printCodes: ["Print codes", "Codes drucken", "Надрукувати коди"],
  printCode: ["Print a code", "Code drucken", "Надрукувати код"],
  codesHelp: [
    "One page for each flat's letter box, with a code to join. Keep the file: each time, new codes are made.",
    "Eine Seite für den Briefkasten jeder Wohnung, mit einem Code zum Beitritt. Bewahren Sie die Datei auf: Es entstehen jedes Mal neue Codes.",
    "По сторінці для поштової скриньки кожної квартири, з кодом для приєднання. Збережіть файл: щоразу створюються нові коди.",
  ],
  mostCodes: [
    "It holds the first 500 flats; print the others from their pages.",
    "Sie enthält die ersten 500 Wohnungen; drucken Sie die übrigen auf deren Seiten.",
    "Він містить перші 500 квартир; решту надрукуйте з їхніх сторінок.",
  ],
  codeHelp: [
    "One page with a new code. Whoever has it can join this flat.",
    "Eine Seite mit einem neuen Code. Wer ihn hat, kann dieser Wohnung beitreten.",
    "Сторінка з новим кодом. Хто його має, може приєднатися до цієї квартири.",
  ],
  savePdf: ["Download the PDF", "PDF herunterladen", "Завантажити PDF"],
  codesFile: ["codes.pdf", "Codes.pdf", "коди.pdf"],
  addPerson: ["Add a person", "Person hinzufügen", "Додати особу"],
  name: ["Name", "Name", "Ім’я"],
  email: ["E-mail", "E-Mail", "Електронна пошта"],
  noEmail: [
    "No e-mail: print a code",
    "Keine E-Mail: Drucken Sie einen Code",
    "Немає пошти: надрукуйте код",
  ],
  phone: ["Phone", "Telefon", "Телефон"],
  phoneHelp: [
    "With the country code: +49 30 901820",
    "Mit Ländervorwahl: +49 30 901820",
    "З кодом країни: +380 44 1234567",
  ],
  relation: ["Role", "Rolle", "Роль"],
  firstDay: ["First day", "Erster Tag", "Перший день"],
  lastDay: ["Last day", "Letzter Tag", "Останній день"],
  lastDayHelp: [
    "The real day, also if it has passed. Fees follow it.",
    "Der tatsächliche Tag, auch wenn er vorbei ist. Das Hausgeld richtet sich danach.",
    "Справжній день, навіть якщо він минув. За ним нараховуються внески.",
  ],
  since: [(day: string) => `from ${day}`, (day) => `ab ${day}`, (day) => `з ${day}`],
  until: [(day: string) => `until ${day}`, (day) => `bis ${day}`, (day) => `до ${day}`],
  inviteNow: [
    "Invite them by e-mail now",
    "Gleich per E-Mail einladen",
    "Одразу запросити листом",
  ],
  invite: ["Invite", "Einladen", "Запросити"],
  inviteAgain: ["Invite again", "Erneut einladen", "Запросити ще раз"],
  invitedOn: [
    (day: string) => `Invited on ${day}`,
    (day) => `Eingeladen am ${day}`,
    (day) => `Запрошено ${day}`,
  ],
  removeHelp: [
    (name: string) =>
      `${name} is taken off the list, and an invitation stops working. If they have lived here, record the move-out instead.`,
    (name) =>
      `${name} wird von der Liste genommen, und eine Einladung verfällt. Hat die Person hier gewohnt, tragen Sie stattdessen den Auszug ein.`,
    (name) =>
      `${name} буде вилучено зі списку, а запрошення перестане діяти. Якщо особа тут жила, натомість запишіть виселення.`,
  ],
  moveOut: ["Record a move-out", "Auszug eintragen", "Записати виселення"],
  moveOutHelp: [
    "Access to the flat ends after this day.",
    "Der Zugang zur Wohnung endet nach diesem Tag.",
    "Доступ до квартири закінчується після цього дня.",
  ],
  stays: [
    "Stays after all: remove the last day",
    "Bleibt doch: letzten Tag entfernen",
    "Залишається: прибрати останній день",
  ],
  correctDay: [
    "Correct the last day",
    "Letzten Tag korrigieren",
    "Виправити останній день",
  ],
  pastOnly: [
    "Choose a day that has passed.",
    "Wählen Sie einen vergangenen Tag.",
    "Оберіть день, який уже минув.",
  ],
  others: [
    "Requests and former residents",
    "Anträge und frühere Bewohner",
    "Запити та колишні мешканці",
  ],
  noClaims: [
    "Nobody is waiting to join.",
    "Niemand wartet auf den Beitritt.",
    "Ніхто не чекає на приєднання.",
  ],
  askedOn: ["Asked on", "Beantragt am", "Дата запиту"],
  known: [
    (flat: string) => `Already in ${flat}`,
    (flat) => `Bereits in ${flat}`,
    (flat) => `Уже в квартирі ${flat}`,
  ],
  confirm: ["Confirm", "Bestätigen", "Підтвердити"],
  confirmHelp: [
    "The person is told, and gets access now or on the first day.",
    "Die Person wird benachrichtigt und erhält sofort oder am ersten Tag Zugang.",
    "Особа отримає повідомлення й доступ — одразу або з першого дня.",
  ],
  reject: ["Reject", "Ablehnen", "Відхилити"],
  revoke: ["Take access away", "Zugang entziehen", "Забрати доступ"],
  reason: ["Reason", "Grund", "Причина"],
  reasonHelp: [
    "The person can read it.",
    "Die Person kann ihn lesen.",
    "Особа зможе її прочитати.",
  ],
  inviteStaff: ["Invite a caretaker", "Hausmeister einladen", "Запросити доглядача"],
  staffHelp: [
    "Caretakers see the building's tickets and work on them.",
    "Hausmeister sehen die Meldungen des Gebäudes und bearbeiten sie.",
    "Доглядачі бачать заявки будинку й опрацьовують їх.",
  ],
  dismiss: ["Remove", "Entfernen", "Вилучити"],
  dismissHelp: [
    (name: string) => `${name} no longer works for this building, and is logged out.`,
    (name) => `${name} arbeitet nicht mehr für dieses Gebäude und wird abgemeldet.`,
    (name) => `${name} більше не працюватиме в цьому будинку; сеанси буде завершено.`,
  ],
  withdrawInvitation: ["Withdraw", "Zurückziehen", "Відкликати"],
  building: ["Building", "Gebäude", "Будинок"],
  buildingName: ["Name", "Name", "Назва"],
  address: ["Address", "Adresse", "Адреса"],
  contact: ["Management", "Verwaltung", "Управитель"],
  noContact: ["No contact is given.", "Kein Kontakt angegeben.", "Контакт не вказано."],
  contactHelp: [
    "How to reach you. Everybody who finds the building can see it.",
    "Wie man Sie erreicht. Das sehen alle, die das Gebäude finden.",
    "Як із вами зв’язатися. Це бачать усі, хто знайде будинок.",
  ],
  timeZone: ["Time zone", "Zeitzone", "Часовий пояс"],
  searchable: ["Newcomers can find it", "Für Neue auffindbar", "Новачки можуть знайти"],
  yes: ["Yes", "Ja", "Так"],
  no: ["No", "Nein", "Ні"],
  yourFlat: ["Your flat", "Ihre Wohnung", "Ваша квартира"],
  yourFlats: ["Your flats", "Ihre Wohnungen", "Ваші квартири"],
  anotherFlat: [
    "Join another flat",
    "Einer weiteren Wohnung beitreten",
    "Приєднатися до іншої квартири",
  ],
  find: ["Find your flat", "Wohnung finden", "Знайти свою квартиру"],
  buildingWords: [
    "Address or name of your building",
    "Adresse oder Name Ihres Gebäudes",
    "Адреса або назва вашого будинку",
  ],
  searchBuilding: ["Search", "Suchen", "Шукати"],
  noBuilding: [
    "No building was found. Try the street alone, or ask your management for a code.",
    "Kein Gebäude gefunden. Versuchen Sie nur die Straße, oder bitten Sie Ihre Verwaltung um einen Code.",
    "Будинок не знайдено. Спробуйте лише вулицю або попросіть в управителя код.",
  ],
  offered: [
    "The management has listed your e-mail address here:",
    "Die Verwaltung hat Ihre E-Mail-Adresse hier eingetragen:",
    "Управитель вніс вашу електронну адресу тут:",
  ],
  take: ["This is my flat", "Das ist meine Wohnung", "Це моя квартира"],
  liveHere: ["I live here", "Hier wohne ich", "Я тут живу"],
  claimHelp: [
    (building: string) =>
      `The management of ${building} gets your name and contact details, and confirms that you live there.`,
    (building) =>
      `Die Verwaltung von ${building} erhält Ihren Namen und Ihre Kontaktdaten und bestätigt, dass Sie dort wohnen.`,
    (building) =>
      `Управитель будинку ${building} отримає ваше ім’я та контакти й підтвердить, що ви там живете.`,
  ],
  asInLease: [
    "Its name or number, as in your contract.",
    "Name oder Nummer, wie in Ihrem Vertrag.",
    "Назва або номер, як у вашому договорі.",
  ],
  withdraw: ["Withdraw the request", "Antrag zurückziehen", "Відкликати запит"],
  enter: ["Go to your building", "Zu Ihrem Gebäude", "До вашого будинку"],
});

export const relations = words({
  tenant: ["Tenant", "Mieter", "Орендар"],
  owner: ["Owner", "Eigentümer", "Власник"],
  family: ["Family", "Familie", "Член сім’ї"],
});

export const roles: Readonly<Record<string, string>> = words({
  manager: ["Manager", "Verwaltung", "Управитель"],
  staff: ["Caretaker", "Hausmeister", "Доглядач"],
  provider: ["Provider", "Dienstleister", "Виконавець"],
});

export const statuses = words({
  listed: ["Listed", "Eingetragen", "У списку"],
  invited: ["Invited", "Eingeladen", "Запрошено"],
  joined: ["Joined", "Dabei", "Приєднано"],
  left: ["Moved out", "Ausgezogen", "Виселено"],
  pending: ["Waiting", "Wartet", "Очікує"],
  upcoming: ["Moves in soon", "Zieht bald ein", "Скоро заселення"],
  verified: ["Confirmed", "Bestätigt", "Підтверджено"],
  rejected: ["Rejected", "Abgelehnt", "Відхилено"],
  ended: ["Ended", "Beendet", "Завершено"],
  revoked: ["Access taken away", "Zugang entzogen", "Доступ забрано"],
});

/** What a status means for the person. */
export const next: Readonly<Record<string, string>> = words({
  pending: [
    "The management has your request. We will tell you its answer.",
    "Ihr Antrag liegt der Verwaltung vor. Wir teilen Ihnen die Antwort mit.",
    "Управитель отримав ваш запит. Ми повідомимо вам відповідь.",
  ],
  upcoming: [
    "You get access on your first day.",
    "Sie erhalten an Ihrem ersten Tag Zugang.",
    "Доступ з’явиться у ваш перший день.",
  ],
  rejected: [
    "If this is a mistake, ask the management for a code.",
    "Wenn das ein Irrtum ist, bitten Sie die Verwaltung um einen Code.",
    "Якщо це помилка, попросіть в управителя код.",
  ],
});
