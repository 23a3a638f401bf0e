// Prints how long the dashboard of a year takes to appear: node analytics-year.mjs ADDRESS CHROMIUM PASSWORD
import { chromium } from 'playwright-core'

const [address, executablePath, password] = process.argv.slice(2)
const browser = await chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-background-networking'] })
const page = await browser.newPage({ httpCredentials: { username: 'anybody', password } })
// The browser's own start is not part of the time. This page leaves nothing in its cache.
await page.goto(`${address}/health`)
for (let i = 0; i < 3; i++) {
  await page.goto(`${address}/analytics?period=12mo`)
  const shown = await page.waitForFunction(() => document.querySelector('.metric') && performance.now(),
    null, { timeout: 90_000 })
  console.log(`the page of a year appeared after ${Math.round(await shown.jsonValue())} ms`)
}
await browser.close()
