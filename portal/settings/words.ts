import { explain as ofEntrance } from "../entrance/words.ts";
import { words } from "../language/language.ts";

export const t = words({
  settings: ["Settings", "Einstellungen", "Налаштування"],
  profile: ["Profile", "Profil", "Профіль"],
  notifications: ["Notifications", "Mitteilungen", "Сповіщення"],
  security: ["Security", "Sicherheit", "Безпека"],
  name: ["Your name", "Ihr Name", "Ваше ім’я"],
  phone: ["Phone", "Telefon", "Телефон"],
  phoneHelp: [
    "With the country code, such as +44 7700 900123.",
    "Mit Ländervorwahl, etwa +49 171 3920012.",
    "З кодом країни, наприклад +380 50 123 4567.",
  ],
  language: ["Language", "Sprache", "Мова"],
  homes: ["Your homes", "Ihre Wohnungen", "Ваші помешкання"],
  joinAnother: [
    "Add a home with a code",
    "Wohnung mit Code hinzufügen",
    "Додати помешкання за кодом",
  ],
  yourData: ["Your data", "Ihre Daten", "Ваші дані"],
  exportData: ["Download my data", "Meine Daten herunterladen", "Завантажити мої дані"],
  deleteAccount: ["Delete my account", "Mein Konto löschen", "Видалити обліковий запис"],
  deleteWarning: [
    "This can't be undone. Your bookings are cancelled. What you have written stays without your name; invoices keep it, as the law requires.",
    "Das lässt sich nicht rückgängig machen. Ihre Buchungen werden storniert. Ihre Texte bleiben ohne Ihren Namen; Rechnungen behalten ihn, wie es das Gesetz verlangt.",
    "Це не можна скасувати. Ваші бронювання буде скасовано. Ваші тексти залишаться без імені; у рахунках воно збережеться, як вимагає закон.",
  ],
  typeAddress: [
    "Type your e-mail address to confirm",
    "Zur Bestätigung: Ihre E-Mail-Adresse",
    "Для підтвердження введіть свою адресу",
  ],
  otherAddress: [
    "This is not the address of your account.",
    "Das ist nicht die Adresse Ihres Kontos.",
    "Це не адреса вашого облікового запису.",
  ],
  deleted: [
    "Your account is deleted.",
    "Ihr Konto ist gelöscht.",
    "Ваш обліковий запис видалено.",
  ],
  thisDevice: ["This device", "Dieses Gerät", "Цей пристрій"],
  pushOn: [
    "Get push messages here",
    "Push-Nachrichten hier erhalten",
    "Отримувати push-сповіщення тут",
  ],
  pushOff: [
    "Stop push messages here",
    "Push-Nachrichten hier beenden",
    "Вимкнути push-сповіщення тут",
  ],
  pushRefused: [
    "Your browser blocks notifications from this site. Allow them in its settings.",
    "Ihr Browser blockiert Mitteilungen dieser Seite. Erlauben Sie sie in seinen Einstellungen.",
    "Браузер блокує сповіщення цього сайту. Дозвольте їх у його налаштуваннях.",
  ],
  noPush: [
    "This browser takes no push messages. On an iPhone, first add this page to your home screen.",
    "Dieser Browser empfängt keine Push-Nachrichten. Legen Sie diese Seite auf dem iPhone zuerst auf den Home-Bildschirm.",
    "Цей браузер не приймає push-сповіщень. На iPhone спершу додайте сторінку на початковий екран.",
  ],
  topic: ["About", "Thema", "Тема"],
  quietFrom: ["Quiet from", "Ruhezeit ab", "Тиша з"],
  quietTo: ["Quiet until", "Ruhezeit bis", "Тиша до"],
  bothTimes: [
    "Quiet hours need a start and an end.",
    "Die Ruhezeit braucht Anfang und Ende.",
    "Для тиші потрібні початок і кінець.",
  ],
  emergencies: [
    "Emergencies and messages about your account always reach you.",
    "Notfälle und Nachrichten zu Ihrem Konto erreichen Sie immer.",
    "Про надзвичайні ситуації та ваш обліковий запис ми повідомляємо завжди.",
  ],
  login: ["Your login", "Ihre Anmeldung", "Ваш вхід"],
  currentPassword: ["Current password", "Aktuelles Passwort", "Поточний пароль"],
  code: ["Code from your app", "Code aus Ihrer App", "Код із застосунку"],
  changePassword: ["Change the password", "Passwort ändern", "Змінити пароль"],
  passwordChanged: [
    "Log in with your new password.",
    "Melden Sie sich mit Ihrem neuen Passwort an.",
    "Увійдіть із новим паролем.",
  ],
  changeEmail: ["Change the address", "Adresse ändern", "Змінити адресу"],
  newEmail: ["New e-mail address", "Neue E-Mail-Adresse", "Нова електронна адреса"],
  twoLinks: [
    "The old and the new address each get a link. Open both.",
    "Die alte und die neue Adresse erhalten je einen Link. Öffnen Sie beide.",
    "На стару й нову адреси надійде по посиланню. Відкрийте обидва.",
  ],
  logOutEverywhere: ["Log out everywhere", "Überall abmelden", "Вийти всюди"],
  secondFactor: ["Second factor", "Zweiter Faktor", "Другий фактор"],
  secondIsOff: [
    "With an authenticator app, your password alone no longer opens your account.",
    "Mit einer Authenticator-App öffnet Ihr Passwort allein Ihr Konto nicht mehr.",
    "Із застосунком-автентифікатором самого пароля вже не досить для входу.",
  ],
  secondIsOn: [
    "Logging in asks for a code from your app.",
    "Beim Anmelden wird ein Code aus Ihrer App verlangt.",
    "Для входу потрібен код із застосунку.",
  ],
  setUp: ["Set it up", "Einrichten", "Налаштувати"],
  turnOn: ["Turn it on", "Einschalten", "Увімкнути"],
  turnOff: ["Turn it off", "Ausschalten", "Вимкнути"],
  scan: [
    "Scan this with your authenticator app, or type the key below it.",
    "Scannen Sie dies mit Ihrer Authenticator-App, oder tippen Sie den Schlüssel darunter ein.",
    "Відскануйте це застосунком-автентифікатором або введіть ключ нижче.",
  ],
  qrCode: ["QR code of the key", "QR-Code des Schlüssels", "QR-код ключа"],
  keepCodes: [
    "Keep these recovery codes in a safe place. Each replaces the app once. They are not shown again.",
    "Bewahren Sie diese Wiederherstellungscodes sicher auf. Jeder ersetzt die App einmal. Sie werden nicht wieder angezeigt.",
    "Збережіть ці коди відновлення в надійному місці. Кожен один раз замінює застосунок. Більше їх не буде показано.",
  ],
  passkeys: ["Passkeys", "Passkeys", "Ключі доступу"],
  passkeysAbout: [
    "Log in with your fingerprint, face or device PIN.",
    "Melden Sie sich mit Fingerabdruck, Gesicht oder Geräte-PIN an.",
    "Входьте за відбитком пальця, обличчям або PIN-кодом пристрою.",
  ],
  addPasskey: ["Add a passkey", "Passkey hinzufügen", "Додати ключ доступу"],
  deviceName: ["Name of this device", "Name dieses Geräts", "Назва цього пристрою"],
  noPasskey: [
    "Your device has made no passkey.",
    "Ihr Gerät hat keinen Passkey erstellt.",
    "Пристрій не створив ключа доступу.",
  ],
});

export const topics = words({
  announcements: ["Announcements", "Aushänge", "Оголошення"],
  tickets: ["Reported problems", "Meldungen", "Заявки"],
  messages: ["Messages", "Nachrichten", "Повідомлення"],
  bookings: ["Bookings", "Buchungen", "Бронювання"],
  payments: ["Invoices and payments", "Rechnungen und Zahlungen", "Рахунки й платежі"],
  marketplace: ["Services", "Dienstleistungen", "Послуги"],
  residency: ["Your home", "Ihre Wohnung", "Ваше помешкання"],
  posts: ["New posts", "Neue Beiträge", "Нові дописи"],
  comments: ["Comments", "Kommentare", "Коментарі"],
  mentions: ["Mentions", "Erwähnungen", "Згадки"],
  moderation: ["Moderation", "Moderation", "Модерація"],
});

export const channels = words({
  in_app: ["Here", "Hier", "Тут"],
  email: ["Mail", "Mail", "Лист"],
  push: ["Push", "Push", "Push"],
  sms: ["SMS", "SMS", "SMS"],
});

export const explain: Readonly<Record<string, string>> = Object.setPrototypeOf(
  words({
    WRONG_PASSWORD: [
      "This is not your current password.",
      "Das ist nicht Ihr aktuelles Passwort.",
      "Це не ваш поточний пароль.",
    ],
    IS_BUILDING_MANAGER: [
      "First hand your buildings over to another manager.",
      "Übergeben Sie zuerst Ihre Gebäude an jemand anderen.",
      "Спершу передайте свої будинки іншому управителю.",
    ],
  }),
  ofEntrance,
);
