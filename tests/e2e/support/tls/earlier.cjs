// Sets the clock back by DAYS_AGO, only for the code that issues and judges certificates.
const { now } = Date;
const isTls = () => /components\/(tls\/|contract\/tls)/.test(new Error().stack.split("\n")[3] ?? "");
Date.now = () => now() - (isTls() ? Number(process.env.DAYS_AGO) * 86_400_000 : 0);
