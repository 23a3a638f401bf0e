// Tries the site in Chromium, as a reader would use it: .ci/site --check
import assert from 'node:assert/strict'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { after, afterEach, test } from 'node:test'
import { launchChromium } from './chromium.mjs'
import { serve, SITE } from './serve.mjs'

const PHONE = { width: 375, height: 720 }
const DESKTOP = { width: 1440, height: 900 }
/** Each search must have this page among its first three. */
const SEARCHES = {
  'consumer lag': 'operate/monitoring.html',
  'disk full': 'operate/disks.html',
  ZooKeeper: 'get-started/leave-zookeeper.html',
  'exactly once': 'develop/streams.html',
  'log.cleaner.dedupe.buffer.size': 'reference/settings/node.html'
}

const filesIn = (directory, ending) => readdirSync(directory, { recursive: true }).filter(file => file.endsWith(ending))
const allPages = filesIn(SITE, '.html')
const { server, address } = await serve()
const browser = await launchChromium()
const page = await browser.newPage({ baseURL: address })
page.setDefaultTimeout(60_000)

// These fail whichever test causes them.
const faults = []
page.on('pageerror', error => faults.push(`${page.url()}: ${error.message}`))
page.context().on('request', request => {
  if (!request.url().startsWith(address)) faults.push(`${page.url()} requests ${request.url()}, which is outside the site`)
})
page.context().on('response', response => {
  if (response.status() >= 400) faults.push(`${page.url()} requests ${response.url()}, which is missing`)
})
afterEach(() => assert.deepEqual(faults.splice(0), []))
after(async () => {
  await browser.close()
  server.close()
})

async function open (url, size) {
  await page.setViewportSize(size)
  await page.goto(url)
}

/** Runs in the browser. It parses the pages without showing them, because the Javadoc has too many. */
async function findBadLinks ({ address, allPages }) {
  const anchorsOf = new Map()
  const links = new Map()
  const bad = []
  for (const file of allPages) {
    const html = new DOMParser().parseFromString(await (await fetch(address + file)).text(), 'text/html')
    anchorsOf.set(address + file, new Set([...html.querySelectorAll('[id]')].map(each => each.id)))
    for (const each of html.querySelectorAll('[href], [src]')) {
      const url = new URL(each.getAttribute('href') ?? each.getAttribute('src'), address + file)
      if (url.origin === location.origin) links.set(url.href, file)
      else if (each.tagName !== 'A') bad.push(`${file} loads ${url} from another host`)
    }
  }
  for (const [link, file] of links) {
    const [target, anchor] = link.split('#')
    const exists = anchor ? anchorsOf.get(target)?.has(decodeURIComponent(anchor)) : anchorsOf.has(target) || (await fetch(target)).ok
    if (!exists) bad.push(`${file} has the dead link ${link}`)
  }
  return { bad, count: links.size }
}

test('every page of the manual is on the site', () => {
  const manual = filesIn(join(import.meta.dirname, '../docs'), '.md').filter(file => file !== 'README.md')

  assert.deepEqual(manual.filter(file => !allPages.includes(file.replace(/md$/, 'html'))), [])
})

test('no link is dead, and no page names a resource of another host', async t => {
  await open('contents.html', DESKTOP)

  const { bad, count } = await page.evaluate(findBadLinks, { address, allPages })

  t.diagnostic(`${allPages.length} pages link to ${count} targets`)
  assert.ok(count > allPages.length)
  assert.deepEqual(bad, [])
})

test('every page draws its diagrams, fits a phone, and requests nothing from another host', async () => {
  for (const file of allPages.filter(each => !each.startsWith('javadoc/'))) {
    await open(file, PHONE)
    await page.waitForFunction(() => !document.querySelector('.diagram > pre'))
      .catch(() => faults.push(`${file} has a diagram that is not drawn`))
    const { width, unknownTag } = await page.evaluate(() => ({
      width: document.documentElement.scrollWidth,
      unknownTag: [...document.querySelectorAll('article *')].find(each => each instanceof HTMLUnknownElement)?.localName
    }))
    if (width > PHONE.width) faults.push(`${file} is ${width} pixels wide`)
    if (unknownTag) faults.push(`${file} hides <${unknownTag}>, which belongs in backticks`)
  }
})

for (const [words, expected] of Object.entries(SEARCHES)) {
  test(`a search for "${words}" finds ${expected}`, async t => {
    await open('reference/settings/group.html', { ...DESKTOP, height: 1600 })
    await page.getByRole('button', { name: 'Search' }).click()
    await page.locator('dialog input').fill(words)
    const results = page.locator('.pf-result')
    await results.locator('a').first().waitFor()

    const found = []
    for (const result of (await results.all()).slice(0, 3)) {
      await result.scrollIntoViewIfNeeded()
      found.push((await result.locator('a').first().evaluate(link => link.href)).replace(address, ''))
    }

    t.diagnostic(found.join(', '))
    assert.ok(found.includes(expected), `the first results are ${found}`)
  })
}

test("a phone's menu leads to another part of the manual", async () => {
  await open('index.html', PHONE)
  const menu = page.getByRole('navigation', { name: 'Manual' })
  assert.equal(await menu.isVisible(), false)

  await page.getByRole('button', { name: 'Menu' }).click()
  await menu.getByText('Operate', { exact: true }).click()
  await menu.getByRole('link', { name: 'Durability' }).click()

  await page.waitForURL('operate/durability.html')
})

test('the Javadoc opens from the navigation, and its search finds a class', async () => {
  await open('index.html', DESKTOP)

  await page.getByRole('navigation', { name: 'Manual' }).getByRole('link', { name: 'Javadoc' }).click()
  await page.locator('#search-input').fill('KafkaProducer')
  await page.locator('.ui-autocomplete .result-item').first().click()

  await page.waitForURL('javadoc/**/KafkaProducer.html')
})
