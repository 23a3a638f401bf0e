// Walks through the console as a person would: node console.mjs ADDRESS CHROMIUM TOPIC GROUP TEXT [USER PASSWORD]
// TEXT is what a record holds, and has to be seen as text. Who logs in is let in at the second try.
// Makes the topic `own`, and lets a page of another site try to make `forged`.
import { createServer } from 'node:http'
import { chromium } from 'playwright-core'

const FIRST_PAGE_BYTES_MAX = 100_000
const [address, executablePath, topic, group, text, user, password] = process.argv.slice(2)
const origin = new URL(address).origin
const wrong = []
const browser = await chromium.launch({
  executablePath,
  args: ['--disable-gpu', '--disable-quic', '--no-first-run', '--disable-background-networking', '--disable-sync']
})

async function logIn (page) {
  await page.getByLabel('User').fill(user)
  await page.getByLabel('Password').fill(`${password}?`)
  await page.getByRole('button', { name: 'Log in' }).click()
  await page.getByText('is incorrect').waitFor()
  await page.getByLabel('Password').fill(password)
  await page.getByRole('button', { name: 'Log in' }).click()
  await page.waitForURL(/home$/)
}

for (const [width, height] of [[1440, 900], [360, 760]]) {
  const context = await browser.newContext({ viewport: { width, height }, ignoreHTTPSErrors: true })
  await context.addInitScript(() => { globalThis.alert = () => { globalThis.ran = true } })
  const page = await context.newPage()
  page.setDefaultTimeout(60_000)
  page.on('request', request => {
    const url = new URL(request.url())
    if (url.origin !== origin && url.protocol.startsWith('http')) wrong.push(`asked ${request.url()}`)
  })
  page.on('console', message => {
    // What a refused log-in answers is told by the browser, too.
    const isExpected = user && page.url().includes('login')
    // A busy node may put a question off, which the page then asks again.
    const isPutOff = message.text().includes('status of 503')
    if (message.type() === 'error' && !isExpected && !isPutOff) wrong.push(`${page.url()}: ${message.text()}`)
  })
  page.on('pageerror', error => wrong.push(`${page.url()}: ${error}`))

  const see = async (what, path) => {
    await page.getByText(what, { exact: false }).first().waitFor({ state: 'attached' })
    if (await page.evaluate(() => globalThis.ran)) wrong.push(`${path}: text of a record was run`)
    const over = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)
    if (over > 1) wrong.push(`${path} is ${over} px too wide at ${width}`)
    console.log(`${width} ${path} shows ${what.slice(0, 20)}`)
  }

  // What is asked again and again counts once, however long the page is open.
  const urls = new Map()
  const sizes = new Map()
  const wire = await context.newCDPSession(page)
  await wire.send('Network.enable')
  wire.on('Network.responseReceived', each => urls.set(each.requestId, each.response.url))
  wire.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => {
    const url = urls.get(requestId)
    if (!sizes.has(url)) sizes.set(url, encodedDataLength)
  })
  await page.goto(address)
  if (user) await logIn(page)
  await see('Needs attention', 'home')
  await page.locator('#figures dd').first().waitFor()
  await page.locator('#busy > *').first().waitFor({ state: 'attached' })
  const loaded = [...sizes.values()].reduce((a, b) => a + b, 0)
  if (loaded === 0 || loaded > FIRST_PAGE_BYTES_MAX) wrong.push(`the first page loads ${loaded} bytes`)
  console.log(`${width} home loaded ${loaded} bytes`)

  await page.locator('a[href="topics"]').first().click()
  await page.waitForURL(/topics$/)
  await see(topic, 'topics')
  await page.getByText(topic, { exact: true }).first().click()
  await page.waitForURL(/messages/)
  await see(text, 'records')
  await page.locator('#rows .tr:not(.th)').first().click()
  await see(text, 'a record')
  await page.goto(`${address}/groups`)
  await see(group, 'groups')
  await page.goto(`${address}/history`)
  await see('Size of logs', 'history')
  await page.goto(`${address}/cluster`)
  await see('127.0.0.1', 'cluster')

  if (width > 1000) {
    await page.goto(`${address}/topics?new=1`)
    await page.getByRole('textbox', { name: 'Name' }).fill('own')
    await page.getByRole('button', { name: 'Create', exact: true }).click()
    await page.locator('#rows a[href$="=own"]').waitFor()
    await tryFromElsewhere(context)
    await page.close()
    if (user) await logOutBesideAnotherTab(context)
  }
  await context.close()
}

// A hidden tab asks the node nothing, so no refusal tells it that its user has left. It must give up its records anyway.
async function logOutBesideAnotherTab (context) {
  context.setDefaultTimeout(60_000)
  const [tab, page] = [await context.newPage(), await context.newPage()]
  await tab.goto(`${address}/messages?topic=${topic}`)
  await tab.getByText(text).first().waitFor()
  await tab.route('**/api/**', route => route.abort())
  await page.goto(`${address}/recovery`)
  await page.getByRole('button', { name: 'Log out' }).click()
  await tab.getByRole('button', { name: 'Log in' }).waitFor()
}

// A page of another site asks in every way that a browser lets it: what it sends must change nothing.
async function tryFromElsewhere (context) {
  const site = createServer((_, answer) => {
    answer.setHeader('Content-Type', 'text/html')
    answer.end(`<form method="post" enctype="text/plain" action="${origin}/api/topics" target="hole">
      <input name='{"name":"forged","partitions":1,"x":"' value='"}'></form><iframe name="hole"></iframe>`)
  })
  await new Promise(resolve => site.listen(0, '127.0.0.1', resolve))
  const page = await context.newPage()
  await page.goto(`http://127.0.0.1:${site.address().port}/`)
  const outcome = await page.evaluate(async origin => {
    const body = '{"name":"forged","partitions":1}'
    const ask = (path, more) => fetch(origin + path, { credentials: 'include', ...more }).then(
      async answer => answer.type === 'opaque' ? 'sent' : `${answer.status} ${await answer.text()}`, () => 'kept')
    return {
      token: await ask('/api/token'),
      json: await ask('/api/topics', { method: 'POST', body, headers: { 'Content-Type': 'application/json' } }),
      blind: await ask('/api/topics', { method: 'POST', mode: 'no-cors', body })
    }
  }, origin)
  await page.evaluate(() => document.forms[0].submit())
  await page.waitForTimeout(500)
  await page.close()
  site.close()
  console.log('from elsewhere', JSON.stringify(outcome))
  if (outcome.token !== 'kept') wrong.push('another site reads the token')
  if (outcome.json !== 'kept') wrong.push('another site is answered')
}

await browser.close()
for (const each of new Set(wrong)) console.log(`wrong: ${each}`)
process.exit(wrong.length ? 1 : 0)
