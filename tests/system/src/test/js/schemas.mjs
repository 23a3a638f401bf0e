// Looks at a subject of two versions, then sends a record by it and finds it by a field:
// node schemas.mjs ADDRESS CHROMIUM TOPIC [FOLDER FOR PICTURES]
import { deepStrictEqual } from 'node:assert'
import { chromium } from 'playwright-core'

const [address, executablePath, topic, pictures] = process.argv.slice(2)
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})
const page = await browser.newPage({ viewport: { width: 1280, height: 760 } })
page.setDefaultTimeout(60_000)
const wrong = []
page.on('pageerror', error => wrong.push(String(error)))
const picture = name => pictures && page.screenshot({ path: `${pictures}/${name}.png` })

await page.goto(`${address}/registry`)
await page.locator(`#rows a[href$="=${topic}-value"]`).click()
await page.locator('ins', { hasText: '<b>note</b>' }).waitFor()
await picture('subject')
await page.getByRole('link', { name: 'Version 1' }).click()
await page.locator('ins').first().waitFor({ state: 'detached' })

await page.getByRole('link', { name: topic, exact: true }).click()
await page.getByText('No records').waitFor()
await page.getByRole('button', { name: 'Send a record' }).click()
const send = async text => {
  await page.getByLabel('Value', { exact: true }).fill(text)
  await page.getByRole('button', { name: 'Send', exact: true }).click()
}
await send('{"total": "much"}')
await page.getByText('total must be long').waitFor()
await picture('refused')
// The words of success are gone after two seconds, which a busy machine may miss.
await Promise.all([
  page.waitForResponse(answer => answer.request().method() === 'POST' && answer.ok()),
  send('{"total": 9007199254740993}')
])
await page.goto(`${address}/messages?topic=${topic}&where=value.total > 100`)
await page.getByText('Avro, schema').waitFor()
await page.locator('pre.json', { hasText: '9007199254740993' }).waitFor()
await picture('record')

await page.setViewportSize({ width: 360, height: 760 })
await page.goto(`${address}/registry?subject=${topic}-value`)
await page.locator('ins').first().waitFor()
deepStrictEqual(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth + 1), true)
await browser.close()
deepStrictEqual(wrong, [])
